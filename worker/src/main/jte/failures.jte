@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.engine.internal.operate.BlockedGroups
@import java.util.List
@import java.util.Optional
@param PageLayout layout
@param Optional<List<BlockedGroups.Cause>> causes
@template.layout(layout = layout, isLive = true, content = @`
  <h1>Failures</h1>
  <p class="lead">Groups with the same error are one row. In errors, * stands for IDs, numbers and quoted text.</p>
  @if(causes.isEmpty())
    <p class="empty">The console is still counting. The figures appear with a later refresh of this page.</p>
  @elseif(causes.get().isEmpty())
    <p class="empty">No group is parked or paused.</p>
  @else
    @template.causes(layout = layout, causes = causes.get())
  @endif
`)
