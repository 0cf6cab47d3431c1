@import dev.lanekeeper.common.output.CountText
@import dev.lanekeeper.worker.console.BarChart
@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.core.store.GroupKey
@import dev.lanekeeper.worker.operate.WaitText
@import dev.lanekeeper.core.store.consumer.Condition
@import dev.lanekeeper.core.store.consumer.WorkerRow
@import dev.lanekeeper.engine.internal.operate.BlockedGroups
@import dev.lanekeeper.engine.internal.operate.ConsumerStatus
@import dev.lanekeeper.core.store.group.GroupCounts
@import dev.lanekeeper.core.store.deferred.DeferredGroup
@import dev.lanekeeper.core.store.group.GroupState
@import dev.lanekeeper.outbox.OutboxBacklog
@import java.util.List
@import java.util.Map
@import java.util.Optional
@param PageLayout layout
@param ConsumerStatus status
@param boolean isCounting
@param Optional<GroupCounts> counts
@param List<ConsumerStatus> others
@param Optional<BarChart> applied
@param Optional<BarChart> failed
@param List<BlockedGroups.Cause> causes
@param int moreCauses
@param Map<GroupKey, String> errors
@param List<OutboxBacklog> outbox
@template.layout(layout = layout, isLive = true, content = @`
  @template.headline(layout = layout, conditions = status.conditions(outbox), prefix = others.isEmpty() ? "" : layout.scope().get().label() + ": ")
  <p id="oldest">Oldest unfinished message: ${WaitText.figure(status.longestWait())}. <small>${WaitText.limit(status.longestWait()).orElse("")}</small></p>
  @if(!others.isEmpty())
    <p class="elsewhere">Other consumer groups need attention.
      @for(ConsumerStatus other : others)
        <a href="${layout.links().consumer(other.consumerGroup())}">${other.consumerGroup()}</a>: ${other.headline().summary()}.
      @endfor
    </p>
  @endif
  @if(counts.isPresent())
    <ul class="tiles">
      @for(GroupState state : List.of(GroupState.PARKED, GroupState.WAITING, GroupState.PAUSED))
        <li><a href="groups?state=${state.label()}"><span class="number">${Text.number(counts.get().groups().getOrDefault(state, 0L))}</span> <span>${state.label()} groups</span></a></li>
      @endfor
      <li><a href="groups"><span class="number">${Text.number(counts.get().held())}</span> <span>held messages</span></a></li>
      <li><a href="groups"><span class="number">${counts.get().held() == 0 ? "–" : Text.age(counts.get().oldestHeld())}</span> <span>oldest held message</span></a></li>
      <li><a href="dead-letters"><span class="number">${Text.number(counts.get().dead())}</span> <span>dead letters</span></a></li>
    </ul>
  @endif
  @if(isCounting)
    <p class="empty">The console is still counting. The figures appear with a later refresh of this page.</p>
  @endif
  @if(!causes.isEmpty())
    <section>
      <h2>What is stuck</h2>
      @template.causes(layout = layout, causes = causes)
      @if(moreCauses > 0)
        <p><a href="failures">${moreCauses} more</a></p>
      @endif
    </section>
  @endif
  @template.outbox(outbox = outbox)
  @if(!status.deferred().isEmpty())
    <section>
      <h2>Deferred messages <span class="number">${Text.number(status.deferredMessages())}</span></h2>
      @if(!errors.isEmpty())
        <p class="more">The next message of ${CountText.of(errors.size(), "group")} has failed, and is retried.</p>
      @elseif(!status.longestWait().isLate())
        <p class="more">These are normal work. They wait in the database, so that slow and busy groups delay no others.</p>
      @elseif(status.longestWait().deferredGroup().isPresent())
        !{GroupKey late = status.longestWait().deferredGroup().get();}
        <p class="more">Some are late. <a class="name" href="${Links.group(late)}">${late.name()}</a> has waited longest, and its page shows why.</p>
      @endif
      <table class="rows">
        <thead><tr><th scope="col">${errors.isEmpty() ? "Hot group" : "Group"}</th>@if(!errors.isEmpty())<th scope="col">Last error</th>@endif<th scope="col" class="right">Deferred</th><th scope="col" class="right">Oldest</th></tr></thead>
        <tbody>
        @for(DeferredGroup group : status.hotGroups(errors::containsKey))
          <tr>
            <td data-label="Group"><a class="open name" href="${Links.group(group.key())}">${group.key().name()}</a> <small>${group.key().topic()}</small></td>
            @if(!errors.isEmpty())
              <td data-label="Last error">${layout.error(errors.getOrDefault(group.key(), ""))}</td>
            @endif
            <td data-label="Deferred" class="right">${Text.number(group.messages())}</td>
            <td data-label="Oldest" class="right">${Text.age(group.oldest())}</td>
          </tr>
        @endfor
        </tbody>
      </table>
    </section>
  @endif
  @if(applied.isPresent() && failed.isPresent())
    <div class="pair">
      @template.chart(chart = applied.get(), title = "Applied messages", kind = "applied")
      @template.chart(chart = failed.get(), title = "Failures", kind = "failed")
    </div>
  @endif
  <section>
    <h2>Workers</h2>
    <p id="backlog">Backlog in the broker: ${status.backlog().isPresent() ? Text.number(status.backlog().getAsLong()) : status.isBrokerWatched() ? "unknown. The workers' logs have the reason." : "unknown. Workers read it with --name-server."}</p>
    @if(status.workers().isEmpty())
      <p class="empty">No worker has reported in the last week.</p>
    @else
      <table>
        <thead><tr><th scope="col">Host</th><th scope="col">Process</th><th scope="col">Version</th><th scope="col">Handler</th><th scope="col">State</th><th scope="col" class="right">Messages in work</th><th scope="col">Last heartbeat</th><th scope="col">Runs for</th></tr></thead>
        <tbody>
        @for(WorkerRow worker : status.workers())
          <tr>
            <td data-label="Host">${worker.identity().host()}</td>
            <td data-label="Process">${worker.identity().processId()}</td>
            <td data-label="Version">${worker.identity().version()}</td>
            <td data-label="Handler">${worker.handler().label()}</td>
            <td data-label="State">@template.state(label = worker.stateLabel())
              @if(worker.isAlive())
                @for(Condition condition : worker.health().map(health -> health.conditions()).orElse(List.of()))<small>${condition.summary()}</small>@endfor
              @endif</td>
            <td data-label="Messages in work" class="right">${worker.running()}</td>
            <td data-label="Last heartbeat">${layout.age(worker.heartbeatAt())} ago</td>
            <td data-label="Runs for">${layout.age(worker.startedAt())}</td>
          </tr>
        @endfor
        </tbody>
      </table>
    @endif
    @if(layout.user().mayChange() && layout.pause().isEmpty())
      <div class="changes">
        @template.change(layout = layout, route = "pause-workers", about = Map.of(), label = layout.scope().get().topic().map(topic -> "Pause all workers of topic " + topic).orElse("Pause all workers"), button = "Pause them", content = @`
          <p>They finish the messages that they are processing. Then they close their connections to the database, so that you can stop it.</p>
          <label>Continue after (optional) <input name="for" value="${layout.user().submittedValue("pause-workers", "for")}" placeholder="10m" autocomplete="off"></label>
        `)
      </div>
    @endif
  </section>
`)
