@import dev.lanekeeper.worker.console.PageLayout
@import gg.jte.Content
@param PageLayout layout
@param Content content
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="color-scheme" content="light dark">
  <title>${layout.title()} · Lanekeeper</title>
  <link rel="icon" href="data:,">
  <link rel="stylesheet" href="${layout.links().css()}">
  <script src="${layout.links().script()}" defer></script>
</head>
<body>
<main id="content" class="alone">
  ${content}
</main>
</body>
</html>
