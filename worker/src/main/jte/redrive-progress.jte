@import dev.lanekeeper.common.output.CountText
@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.RedriveView
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.engine.internal.operate.request.ItemResult
@param PageLayout layout
@param RedriveView redrive
!{boolean canStop = redrive.isRunning() && layout.user().mayChange();}
@template.layout(layout = layout, isLive = true, isQuick = redrive.isRunning(), fixed = !canStop ? null : @`
  <form method="post" action="stop-redrive">
    <input type="hidden" name="page" value="${layout.user().page()}">
    <input type="hidden" name="id" value="${redrive.progress().request().id()}">
    <button>Stop</button>
  </form>
`, content = @`
  <p class="path"><a href="groups">Groups</a> / Redrive</p>
  <h1 class="headline ${redrive.isSuccessful() ? "good" : redrive.isRunning() ? "" : "bad"}">${redrive.headline()}</h1>
  <section class="card">
    <progress max="${redrive.progress().items()}" value="${redrive.progress().finished()}" aria-label="Groups that were tried"></progress>
    <dl class="facts">
      <div><dt>Move again</dt><dd class="big" id="done">${Text.number(redrive.done())}</dd></div>
      <div><dt>Failed</dt><dd class="big" id="failed">${Text.number(redrive.progress().failed())}</dd></div>
      <div><dt>Left</dt><dd class="big" id="left">${Text.number(redrive.left())}</dd></div>
      <div><dt>Messages processed</dt><dd class="big">${Text.number(redrive.progress().processed())}</dd></div>
      <div><dt>Started by</dt><dd>${redrive.progress().request().operator().author()}: ${redrive.progress().request().operator().reason()}</dd></div>
    </dl>
    @if(redrive.isRunning())
      <p><small>You can close this page. The progress is stored in the database, and groups that were not tried stay parked.</small></p>
    @elseif(redrive.left() > 0 && layout.user().mayChange())
      <form method="post" action="select-redrive">
        <input type="hidden" name="id" value="${redrive.progress().request().id()}">
        <button name="of" value="rest" class="second">Redrive the other ${CountText.of(redrive.left(), "group")}</button>
      </form>
    @endif
  </section>
  @if(!redrive.failures().isEmpty())
    <h2>Failed <span class="number">${Text.number(redrive.progress().failed())}</span></h2>
    <table class="rows">
      <thead><tr><th scope="col">Group</th><th scope="col" class="right">Still held</th><th scope="col">Error</th></tr></thead>
      <tbody>
      @for(ItemResult failure : redrive.failures())
        <tr>
          <td data-label="Group"><a class="open name" href="${Links.group(failure.item().group())}">${failure.item().group().name()}</a> <small>${failure.item().group().topic()}</small></td>
          <td data-label="Still held" class="right">${Text.number(failure.heldCount())}</td>
          <td data-label="Error" class="error">${layout.error(failure.outcome().detail())}</td>
        </tr>
      @endfor
      </tbody>
    </table>
    @if(redrive.progress().failed() > 1000)<p class="more">The first 1000 are shown. <a href="groups?state=parked">All parked groups</a></p>@endif
  @endif
`)
