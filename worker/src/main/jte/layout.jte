@import dev.lanekeeper.program.output.CountText
@import dev.lanekeeper.worker.console.Frame
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.Text
@import gg.jte.Content
@import java.time.Instant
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
  <div class="brand"><a href="${frame.links().root()}">Lanekeeper</a>
    @if(frame.scope().isPresent())
      <span class="consumer" title="Consumer group">${frame.scope().get().consumerGroup()}</span>
      @if(frame.links().showsAll())<a class="switch" href="${frame.links().root()}all" aria-label="Switch the consumer group">Switch</a>@endif
    @endif
  </div>
  <nav aria-label="Pages">
    @if(frame.scope().isPresent())
      @for(Frame.Section section : Frame.Section.values())
        <a href="${frame.links().consumer(frame.scope().get().consumerGroup())}${section.path()}" aria-current="${section == frame.scope().get().section() ? "page" : null}">${section.label()}</a>
      @endfor
    @else
      <a href="all">Consumer groups</a>
    @endif
  </nav>
  <form class="find" action="find" role="search">
    <input type="search" name="q" id="find" aria-label="Find a message or a group" placeholder="Group, ID or key" autocomplete="off" spellcheck="false">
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
@template.banner(frame = frame)
<p class="banner lost" id="lost" role="alert" hidden></p>
<main id="content" tabindex="-1">
  @if(frame.visitor().done().isPresent())
    <p class="done" role="status">${frame.error(frame.visitor().done().get())}</p>
  @elseif(frame.visitor().refusal().isPresent())
    <p class="problem" role="alert">${frame.error(frame.visitor().refusal().get())}</p>
  @endif
  <%-- These controls are outside the refreshed content, so that a refresh cannot replace them during a click. --%>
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
  <span id="clock">@if(frame.now().isAfter(Instant.EPOCH))${Text.time(frame.now())} UTC@endif</span>
  <button type="button" class="quiet" id="keys">Keys <kbd>?</kbd></button>
</footer>
<dialog id="help" aria-labelledby="help-title">
  <h2 id="help-title">Keys</h2>
  <dl class="keys">
    <dt><kbd>/</kbd></dt><dd>Find a message or a group</dd>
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
