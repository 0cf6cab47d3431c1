@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.MessageView
@import java.util.List
@param PageLayout layout
@param List<MessageView> copies
@template.layout(layout = layout, isLive = true, content = @`
  <h1>Message</h1>
  @for(MessageView copy : copies)
    @template.message-copy(layout = layout, view = copy)
  @endfor
`)
