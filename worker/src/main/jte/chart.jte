@import dev.lanekeeper.worker.console.BarChart
@import dev.lanekeeper.worker.console.Text
@param BarChart chart
@param String title
@param String kind
<section class="card chart">
  <h2>${title} <span class="number">${Text.number(chart.total())}</span></h2>
  <svg viewBox="0 0 60 ${BarChart.HEIGHT}" preserveAspectRatio="none" role="img" aria-label="${title}, in each minute of the last hour: ${chart.max()} at most">
    @for(BarChart.Bar bar : chart.bars())
      <rect class="${kind}" x="${bar.x()}" y="${BarChart.HEIGHT - bar.height()}" width="0.8" height="${bar.height()}"><title>${Text.time(bar.minute())} UTC: ${bar.number()}</title></rect>
    @endfor
  </svg>
  <p class="axis"><span>1 hour ago</span><span>now</span></p>
</section>
