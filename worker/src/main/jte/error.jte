@import dev.lanekeeper.worker.console.Frame
@param Frame frame
@param String text
@template.plain(frame = frame, content = @`
  <h1>${frame.title()}</h1>
  <p>${text}</p>
  <p><a href="${frame.links().root()}">Overview</a>@if(frame.visitor().canSignIn() && !frame.visitor().mayChange()) · <a href="sign-in">Sign in</a>@endif</p>
`)
