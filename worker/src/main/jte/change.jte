@import dev.lanekeeper.worker.console.Frame
@import dev.lanekeeper.worker.console.Visitor
@import gg.jte.Content
@import java.util.Map
@param Frame frame
@param String route
@param Map<String, String> about
@param String label
@param String button
@param boolean needsReason = true
@param String key = null
@param Content content = null
<%-- A button that opens a form. The result appears on the page to which the form redirects. --%>
!{Visitor visitor = frame.visitor();}
!{boolean isRefused = visitor.isRefused(route, about);}
<details class="change" open="${isRefused}">
  <summary data-key="${key}">${label}</summary>
  <form method="post" action="${route}" hx-disabled-elt="find button">
    @if(isRefused)
      <p class="problem" role="alert">${frame.error(visitor.problem(route))}</p>
    @endif
    <input type="hidden" name="page" value="${visitor.page()}">
    @for(Map.Entry<String, String> field : about.entrySet())
      <input type="hidden" name="${field.getKey()}" value="${field.getValue()}">
    @endfor
    @if(content != null)
      ${content}
    @endif
    <label>Reason${needsReason ? "" : " (optional)"}
      <input name="reason" value="${isRefused ? visitor.typed(route, "reason") : ""}" required="${needsReason}" maxlength="1000" autocomplete="off"></label>
    <button>${button}</button>
  </form>
</details>
