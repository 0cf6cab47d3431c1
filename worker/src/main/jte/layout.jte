@import dev.lanekeeper.program.output.CountText
@import dev.lanekeeper.worker.console.Frame
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.Text
@import gg.jte.Content
@import java.util.Map
@param Frame frame
@param Content content
@param boolean isLive = false
@param boolean isQuick = false
@param Content fixed = null
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="color-scheme" content="light dark">
  <meta name="htmx-config" content='{"allowEval":false,"includeIndicatorStyles":false,"historyCacheSize":0,"responseHandling":[{"code":"204","swap":false},{"code":".*","swap":true}]}'>
  <title>${frame.title()} · Lanekeeper</title>
  @if(isQuick)<noscript><meta http-equiv="refresh" content="2"></noscript>@endif
  <link rel="icon" href="data:,">
  <link rel="stylesheet" href="${frame.links().css()}">
  <script src="${frame.links().htmx()}" defer></script>
  <script src="${frame.links().script()}" defer></script>
</head>
<body hx-boost="true">
<a class="skip" href="#content">Skip to content</a>
<header class="top">
  <div class="brand"><a href="./">Lanekeeper</a> <span class="consumer" title="Consumer group">${frame.consumerGroup()}</span></div>
  <nav aria-label="Pages">
    @for(Frame.Section section : Frame.Section.values())
      <a href="${section.path()}" aria-current="${section == frame.section() ? "page" : null}">${section.label()}</a>
    @endfor
  </nav>
  <form class="find" action="groups" role="search">
    <input type="search" name="name" id="find" aria-label="Find a message group by its name" placeholder="Find a group" autocomplete="off" spellcheck="false">
    <kbd aria-hidden="true">/</kbd>
  </form>
  @if(frame.visitor().mayChange())
    <form class="operator" method="post" action="sign-out">
      <span>${frame.visitor().name().get()}</span>
      @if(frame.visitor().canSignIn())
        <input type="hidden" name="page" value="${frame.visitor().page()}">
        <button class="quiet">Sign out</button>
      @endif
    </form>
  @elseif(frame.visitor().canSignIn())
    <a class="operator" href="${Links.signIn(frame.visitor())}">Sign in</a>
  @endif
</header>
@if(frame.pause().isPresent())
  <p class="banner" role="status"><strong>All workers are paused</strong> by ${frame.pause().get().author()} since ${Text.time(frame.pause().get().since())} UTC${frame.pause().get().until().map(until -> ", until " + Text.time(until) + " UTC").orElse("")}: ${frame.pause().get().reason()}</p>
  @if(frame.visitor().mayChange())
    <div class="banner">@template.change(visitor = frame.visitor(), route = "resume-workers", about = Map.of(), label = "Resume all workers", button = "Resume them", needsReason = false)</div>
  @endif
@endif
<p class="banner lost" id="lost" role="alert" hidden>The console does not answer. You see an old state.</p>
<main id="content" tabindex="-1">
  @if(frame.visitor().done().isPresent())
    <p class="done" role="status">${frame.visitor().done().get()}</p>
  @elseif(frame.visitor().refusal().isPresent())
    <p class="problem" role="alert">${frame.visitor().refusal().get()}</p>
  @endif
  <%-- What is pressed while the content refreshes must not be replaced. --%>
  @if(fixed != null)
    <div class="fixed">${fixed}</div>
  @endif
  <div id="live" data-live="${isQuick ? "1" : isLive ? "5" : null}">
    @if(frame.redrive().isPresent() && !isQuick)
      <p class="done" role="status">A redrive of ${CountText.of(frame.redrive().get().items(), "group")} is running. <a href="redrive?id=${frame.redrive().get().request().id()}">Show the progress</a></p>
    @endif
    ${content}
  </div>
</main>
<footer>
  <span>${Text.time(frame.now())} UTC</span>
  <button type="button" class="quiet" id="keys">Keys <kbd>?</kbd></button>
</footer>
<dialog id="help" aria-labelledby="help-title">
  <h2 id="help-title">Keys</h2>
  <dl class="keys">
    <dt><kbd>/</kbd></dt><dd>Find a group</dd>
    <dt><kbd>j</kbd> <kbd>k</kbd></dt><dd>Next row, previous row</dd>
    <dt><kbd>Enter</kbd></dt><dd>Open the row</dd>
    @if(frame.visitor().mayChange())
      <dt><kbd>x</kbd></dt><dd>Select the row</dd>
      <dt><kbd>r</kbd></dt><dd>Redrive what is selected, or the group</dd>
    @endif
    <dt><kbd>?</kbd></dt><dd>Show this help</dd>
  </dl>
  <form method="dialog"><button>Close</button></form>
</dialog>
</body>
</html>
