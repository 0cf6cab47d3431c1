@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.engine.internal.operate.BlockedGroups
@import java.util.List
@param PageLayout layout
@param List<BlockedGroups.Cause> causes
@template.layout(layout = layout, isLive = true, content = @`
  <h1>Failures</h1>
  <p class="lead">Groups with the same error are one row. In errors, * stands for IDs, numbers and quoted text.</p>
  @if(causes.isEmpty())
    <p class="empty">No group is parked or paused.</p>
  @else
    @template.causes(layout = layout, causes = causes)
  @endif
`)
