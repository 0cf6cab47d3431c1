@import dev.lanekeeper.worker.console.Frame
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.Text
@import java.util.Map
@param Frame frame
<div id="banner" data-url="${frame.scope().isPresent() ? Links.banner(frame.visitor()) : null}" data-version="${frame.pause().map(pause -> pause.since().toString()).orElse("none")}">
  @if(frame.pause().isPresent())
    <p class="banner" role="status"><strong>All workers are paused</strong> by ${frame.pause().get().author()} since ${Text.time(frame.pause().get().since())} UTC${frame.pause().get().until().map(until -> ", until " + Text.time(until) + " UTC").orElse("")}: ${frame.pause().get().reason()}</p>
    @if(frame.visitor().mayChange())
      <div class="banner">@template.change(frame = frame, route = "resume-workers", about = Map.of(), label = "Resume all workers", button = "Resume them", needsReason = false)</div>
    @endif
  @endif
</div>
