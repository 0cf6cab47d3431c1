@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.ConsoleUser
@import gg.jte.Content
@import java.util.Map
@param PageLayout layout
@param String route
@param Map<String, String> about
@param String label
@param String button
@param boolean needsReason = true
@param String key = null
@param Content content = null
<%-- A button that opens a form. The result appears on the page to which the form redirects. --%>
!{ConsoleUser user = layout.user();}
!{boolean isRefused = user.isRefused(route, about);}
<details class="change" open="${isRefused}">
  <summary data-key="${key}">${label}</summary>
  <form method="post" action="${route}" hx-disabled-elt="find button">
    @if(isRefused)
      <p class="problem" role="alert">${layout.error(user.formError(route))}</p>
    @endif
    <input type="hidden" name="page" value="${user.page()}">
    @for(Map.Entry<String, String> field : about.entrySet())
      <input type="hidden" name="${field.getKey()}" value="${field.getValue()}">
    @endfor
    @if(content != null)
      ${content}
    @endif
    <label>Reason${needsReason ? "" : " (optional)"}
      <input name="reason" value="${isRefused ? user.submittedValue(route, "reason") : ""}" required="${needsReason}" maxlength="1000" autocomplete="off"></label>
    <button>${button}</button>
  </form>
</details>
