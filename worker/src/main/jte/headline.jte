@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.core.store.consumer.Condition
@import java.util.List
@param PageLayout layout
@param List<Condition> conditions
@param String prefix = ""
<div id="headline">
  <h1 class="headline ${Text.cssClass(conditions.get(0))}">${prefix}${conditions.get(0).summary()}</h1>
  @if(!conditions.get(0).detail().isEmpty())<p class="lead">${layout.error(conditions.get(0).detail())}</p>@endif
  @for(Condition condition : conditions.subList(1, conditions.size()))
    <p class="lead"><strong class="headline ${Text.cssClass(condition)}">${condition.summary()}.</strong> ${layout.error(condition.detail())}</p>
  @endfor
</div>
