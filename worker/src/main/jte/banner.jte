@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.Text
@import java.util.Map
@param PageLayout layout
<div id="banner" data-url="${layout.scope().isPresent() ? Links.banner(layout.user()) : null}" data-version="${layout.pause().map(pause -> pause.since().toString()).orElse("none")}">
  @if(layout.pause().isPresent())
    <p class="banner" role="status"><strong>All workers are paused</strong> by ${layout.pause().get().author()} since ${Text.time(layout.pause().get().since())} UTC${layout.pause().get().until().map(until -> ", until " + Text.time(until) + " UTC").orElse("")}: ${layout.pause().get().reason()}</p>
    @if(layout.user().mayChange())
      <div class="banner">@template.change(layout = layout, route = "resume-workers", about = Map.of(), label = "Resume all workers", button = "Resume them", needsReason = false)</div>
    @endif
  @endif
</div>
