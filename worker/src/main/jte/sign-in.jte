@import dev.lanekeeper.worker.console.PageLayout
@param PageLayout layout
@param String page
@param String name
@param String problem
@template.plain(layout = layout, content = @`
  <h1>Sign in to make changes</h1>
  <form class="sign-in" method="post" action="sign-in">
    @if(!problem.isEmpty())<p class="problem" role="alert">${problem}</p>@endif
    <input type="hidden" name="page" value="${page}">
    <label>Your name <input name="name" value="${name}" required maxlength="100" autocomplete="username" autofocus></label>
    <p><small>It is recorded with everything that you change.</small></p>
    <label>Token <input type="password" name="token" id="token" required autocomplete="off"></label>
    <p id="token-help"><small>The console printed an address when it started. Open it, or enter the text after the #.</small></p>
    <button>Sign in</button>
  </form>
  <p><a href="${page}">Back</a></p>
`)
