@import dev.lanekeeper.worker.console.Frame
@import dev.lanekeeper.worker.console.MessageView
@import java.util.List
@param Frame frame
@param List<MessageView> copies
@template.layout(frame = frame, isLive = true, content = @`
  <h1>Message</h1>
  @for(MessageView copy : copies)
    @template.message-copy(frame = frame, view = copy)
  @endfor
`)
