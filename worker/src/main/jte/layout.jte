@import dev.lanekeeper.common.output.CountText
@import dev.lanekeeper.core.consumer.ProcessInfo
@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.Text
@import gg.jte.Content
@import java.time.Instant
@param PageLayout layout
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
  <title>${layout.title()} · Lanekeeper</title>
  @if(isQuick)<noscript><meta http-equiv="refresh" content="2"></noscript>@endif
  <link rel="icon" href="data:,">
  <link rel="stylesheet" href="${layout.links().css()}">
  <script src="${layout.links().htmx()}" defer></script>
  <script src="${layout.links().script()}" defer></script>
</head>
<body hx-boost="true">
<a class="skip" href="#content">Skip to content</a>
<header class="top">
  <div class="brand"><a href="${layout.links().root()}">Lanekeeper</a>
    @if(layout.scope().isPresent())
      <span class="consumer" title="Consumer group">${layout.scope().get().label()}</span>
      @if(layout.links().showsAll())<a class="switch" href="${layout.links().root()}all" aria-label="Switch the consumer group">Switch</a>@endif
    @endif
  </div>
  <nav aria-label="Pages">
    @if(layout.scope().isPresent())
      @for(PageLayout.Section section : PageLayout.Section.values())
        <a href="${layout.links().consumer(layout.scope().get().consumerGroup())}${section.path()}" aria-current="${section == layout.scope().get().section() ? "page" : null}">${section.label()}</a>
      @endfor
    @else
      <a href="all">Consumer groups</a>
    @endif
  </nav>
  <form class="find" action="find" role="search">
    <input type="search" name="q" id="find" aria-label="Find a message or a group" placeholder="Group, ID or key" autocomplete="off" spellcheck="false">
    <kbd aria-hidden="true">/</kbd>
  </form>
  @if(layout.user().name().isPresent())
    <form class="operator" method="post" action="sign-out">
      <span>${layout.user().name().get()}</span>
      @if(layout.user().canSignIn())
        <input type="hidden" name="page" value="${layout.user().page()}">
        <button class="quiet">Sign out</button>
      @endif
    </form>
  @elseif(layout.user().canSignIn())
    <a class="operator" href="${Links.signIn(layout.user())}">Sign in</a>
  @endif
</header>
@template.banner(layout = layout)
<p class="banner lost" id="lost" role="alert" hidden></p>
<main id="content" tabindex="-1">
  @if(layout.user().confirmation().isPresent())
    <p class="done" id="confirmation" role="status">${layout.error(layout.user().confirmation().get())}</p>
  @elseif(layout.user().refusal().isPresent())
    <p class="problem" role="alert">${layout.error(layout.user().refusal().get())}</p>
  @endif
  <%-- These controls are outside the refreshed content, so that a refresh cannot replace them during a click. --%>
  @if(fixed != null)
    <div class="fixed">${fixed}</div>
  @endif
  <div id="live" data-live="${isQuick ? "1" : isLive ? "5" : null}">
    @if(layout.redrive().isPresent() && !isQuick)
      <p class="done" role="status">A redrive of ${CountText.of(layout.redrive().get().items(), "group")} is running. <a href="redrive?id=${layout.redrive().get().request().id()}">Show the progress</a></p>
    @endif
    ${content}
  </div>
</main>
<p class="notice" id="frozen" role="status" hidden></p>
<footer>
  <span id="clock">@if(layout.now().isAfter(Instant.EPOCH))${Text.time(layout.now())} UTC@endif</span>
  <span id="version">Lanekeeper ${ProcessInfo.version()}</span>
  <button type="button" class="quiet" id="keys">Keys <kbd>?</kbd></button>
</footer>
<dialog id="help" aria-labelledby="help-title">
  <h2 id="help-title">Keys</h2>
  <dl class="keys">
    <dt><kbd>/</kbd></dt><dd>Find a message or a group</dd>
    <dt><kbd>j</kbd> <kbd>k</kbd></dt><dd>Next row, previous row</dd>
    <dt><kbd>Enter</kbd></dt><dd>Open the row</dd>
    @if(layout.user().mayChange())
      <dt><kbd>x</kbd></dt><dd>Select the row</dd>
      <dt><kbd>r</kbd></dt><dd>Redrive what is selected, or the group</dd>
    @endif
    <dt><kbd>?</kbd></dt><dd>Show this help</dd>
  </dl>
  <form method="dialog"><button>Close</button></form>
</dialog>
</body>
</html>
