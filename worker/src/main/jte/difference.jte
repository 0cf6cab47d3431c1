@import dev.lanekeeper.worker.console.PayloadText
@import java.util.List
@param PayloadText original
@param PayloadText corrected
!{List<String> lines = corrected.differenceFrom(original);}
@if(!lines.isEmpty())
  <pre class="difference" tabindex="0" aria-label="Difference">@for(String line : lines)@if(line.startsWith("+"))<ins>${line}</ins>@elseif(line.startsWith("-"))<del>${line}</del>@else<span>${line}</span>@endif@endfor</pre>
@endif
@if(!original.isComplete() || !corrected.isComplete())
  <p><small>Only the beginnings were compared.</small></p>
@elseif(lines.isEmpty())
  <p class="empty">Only the formatting differs.</p>
@endif
