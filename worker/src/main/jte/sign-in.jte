@import dev.lanekeeper.worker.console.PageLayout
@param PageLayout layout
@param String page
@param String name
@param boolean needsName
@param String problem
@template.plain(layout = layout, content = @`
  <h1>${layout.title()}</h1>
  <form class="sign-in" method="post" action="sign-in">
    @if(!problem.isEmpty())<p class="problem" role="alert">${problem}</p>@endif
    <input type="hidden" name="page" value="${page}">
    @if(needsName)
      <label>Your name <input name="name" value="${name}" required maxlength="100" autocomplete="username" autofocus></label>
      <p><small>It is recorded with everything that you change.</small></p>
    @endif
    <label>Token <input type="password" name="token" id="token" required autocomplete="off"></label>
    <p id="token-help"><small>Open the link that the console printed when it started, or enter the text after its #. With --token-file, enter the content of that file.</small></p>
    <button>Sign in</button>
  </form>
`)
