@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.MessageView
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.worker.operate.MessageSearch
@import dev.lanekeeper.core.store.blocked.BlockedGroup
@import dev.lanekeeper.worker.store.FoundMessage
@import dev.lanekeeper.outbox.UnsentEvent
@import java.util.List
@param PageLayout layout
@param String text
@param String since
@param String until
@param String problem
@param MessageSearch.Result result
@param List<MessageView> expanded
@param List<BlockedGroup> groups
@param boolean hasMoreGroups
@template.layout(layout = layout, content = @`
  <h1>Search</h1>
  <form class="filters" action="find">
    <label class="wide">Group, event ID, key or RocketMQ message ID <input type="search" name="q" value="${text}" required autocomplete="off" spellcheck="false"></label>
    <label>Period <input name="since" value="${since}" placeholder="7d" size="5"></label>
    <label>Until (UTC) <input type="datetime-local" name="until" value="${until}"></label>
    <button>Search</button>
  </form>
  @if(!problem.isEmpty())
    <p class="problem" role="alert">${problem}</p>
  @endif
  @if(result.limitation().isPresent())
    <p class="more">${result.limitation().get()} A longer period searches further back, and takes more time.</p>
  @endif
  @if(!result.unsent().isEmpty())
    <h2>Unsent events in the outbox</h2>
    <table id="unsent">
      <thead><tr><th scope="col">Topic</th><th scope="col" class="right">Sequence</th><th scope="col">Type</th><th scope="col" class="right">Age</th><th scope="col">Error of the topic</th></tr></thead>
      <tbody>
      @for(UnsentEvent event : result.unsent())
        <tr>
          <td data-label="Topic">${event.topic()}</td>
          <td data-label="Sequence" class="right">${event.sequence()}</td>
          <td data-label="Type">${event.type()}</td>
          <td data-label="Age" class="right">${Text.age(event.age())}</td>
          <td data-label="Error">${event.problem().orElse("–")}</td>
        </tr>
      @endfor
      </tbody>
    </table>
  @endif
  @if(!expanded.isEmpty())
    @template.message-copy(layout = layout, view = expanded.get(0))
  @elseif(!result.messages().isEmpty())
    <h2>Messages</h2>
    <table class="rows" id="messages">
      <thead><tr><th scope="col">ID</th><th scope="col">Group</th><th scope="col">Type</th><th scope="col">State</th><th scope="col" class="right">Attempts</th><th scope="col">Time (UTC)</th></tr></thead>
      <tbody>
      @for(FoundMessage message : result.messages())
        !{String consumer = layout.links().consumer(message.group().consumerGroup());}
        <tr>
          <td data-label="ID"><a class="open name" href="${consumer}${Links.message(message.dedupKey())}">${Text.id(message.dedupKey())}</a></td>
          <td data-label="Group"><a class="name" href="${consumer}${Links.group(message.group())}">${message.group().name()}</a> <small>${message.group().consumerGroup()}</small></td>
          <td data-label="Type">${message.type()}</td>
          <td data-label="State">@template.state(label = message.state())</td>
          <td data-label="Attempts" class="right">${message.attempts()}</td>
          <td data-label="Time (UTC)">${Text.time(message.storedAt())}</td>
        </tr>
      @endfor
      </tbody>
    </table>
    @if(result.hasMore())<p class="more">More messages match. Enter a time under "Until" to see older ones.</p>@endif
  @elseif(!text.isEmpty() && problem.isEmpty() && groups.isEmpty() && result.isEmpty())
    <p class="empty">No message was found. It may still be in the broker, or retention has deleted it.</p>
  @endif
  @if(!groups.isEmpty())
    <h2>Groups whose name begins with this text</h2>
    <table class="rows" id="groups">
      <thead><tr><th scope="col">Group</th><th scope="col">Consumer group</th><th scope="col">State</th><th scope="col" class="right">Held</th></tr></thead>
      <tbody>
      @for(BlockedGroup group : groups)
        <tr>
          <td data-label="Group"><a class="open name" href="${layout.links().consumer(group.key().consumerGroup())}${Links.group(group.key())}">${group.key().name()}</a> <small>${group.key().topic()}</small></td>
          <td data-label="Consumer">${group.key().consumerGroup()}</td>
          <td data-label="State">@template.state(label = group.state().label())</td>
          <td data-label="Held" class="right">${Text.number(group.heldCount())}</td>
        </tr>
      @endfor
      </tbody>
    </table>
    @if(hasMoreGroups)<p class="more">The first ${groups.size()} are shown.</p>@endif
  @endif
`)
