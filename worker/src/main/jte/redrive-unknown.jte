@import dev.lanekeeper.worker.console.PageLayout
@param PageLayout layout
@template.layout(layout = layout, content = @`
  <h1>No redrive</h1>
  <p>This redrive is more than a week old, or the console was restarted before it started. <a href="groups?state=parked">Select the groups again</a></p>
`)
