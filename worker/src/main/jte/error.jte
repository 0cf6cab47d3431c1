@import dev.lanekeeper.worker.console.PageLayout
@param PageLayout layout
@param String text
@template.plain(layout = layout, content = @`
  <h1>${layout.title()}</h1>
  <p>${text}</p>
  <p><a href="${layout.links().root()}">Overview</a>@if(layout.user().canSignIn() && layout.user().name().isEmpty()) · <a href="sign-in">Sign in</a>@endif</p>
`)
