package dev.lanekeeper.core.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnReordered;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.group.GroupAction;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.KnownMessage;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.TestParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The state machine of a group: every state with every event, and the diagram of the manual. */
class GroupStatesTest {

  /** A cell has the fate of the message, if there is one, and the next state. */
  private static final String TABLE =
      """
      event         | open              | waiting              | parked               | paused          | ended
      next          | applied open      | applied waiting      | held parked          | held paused     | rejected ended
      last          | applied ended     | applied ended        | held parked          | held paused     | rejected ended
      early         | held waiting      | held waiting         | held parked          | held paused     | rejected ended
      duplicate     | duplicate open    | duplicate waiting    | duplicate parked     | duplicate paused| duplicate ended
      conflict      | conflict parked   | conflict parked      | conflict parked      | conflict paused | conflict ended
      fails         | held parked       | held parked          | -                    | -               | -
      fails, skip   | dead-lettered open| dead-lettered waiting| -                    | -               | -
      held next     | -                 | applied open         | applied open         | -               | -
      held last     | -                 | applied ended        | applied ended        | -               | -
      held fails    | -                 | held parked          | held parked          | -               | -
      partly applied| held parked       | held parked          | held parked          | held paused     | held parked
      PAUSE         | paused            | paused               | paused               | -               | -
      RESUME        | -                 | -                    | -                    | waiting         | -
      RESUME, empty | -                 | -                    | -                    | open            | -
      REOPEN        | -                 | -                    | -                    | -               | open
      RESTART       | -                 | -                    | waiting              | -               | waiting
      UNPARK        | -                 | -                    | waiting              | -               | -
      TIME_OUT      | -                 | parked               | -                    | -               | -
      """;

  private static final Decoder DECODER = new Decoder("tests", KeyRules.DEFAULT);
  private static final GroupRules RULES = rules(OnExhausted.PARK);

  record Cell(String event, GroupState state, String expected) {}

  static List<Cell> cells() {
    List<String[]> rows = TABLE.lines().map(line -> line.split("\\s*\\|\\s*", -1)).toList();
    List<Cell> cells = new ArrayList<>();
    for (String[] row : rows.subList(1, rows.size())) {
      for (int i = 1; i < row.length; i++) {
        cells.add(new Cell(row[0], GroupState.ofLabel(rows.get(0)[i]), row[i]));
      }
    }
    return cells;
  }

  @ParameterizedTest
  @MethodSource("cells")
  void eventGivesTheFateAndStateOfTheTable(Cell cell) {
    assertThat(result(cell.event(), row(cell.state()))).isEqualTo(cell.expected());
  }

  @Test
  void tableHasEveryStateAndAction() {
    assertThat(cells()).map(Cell::state).contains(GroupState.values());
    assertThat(cells())
        .map(Cell::event)
        .containsAll(Stream.of(GroupAction.values()).map(Enum::name).toList());
  }

  @Test
  void diagramOfTheManualHasExactlyTheTransitionsOfTheTable() throws IOException {
    Set<String> transitions = new TreeSet<>();
    for (Cell cell : cells()) {
      String next = cell.expected().replaceFirst(".* ", "");
      if (!next.equals("-") && !next.equals(cell.state().label())) {
        transitions.add(cell.state().label() + " --> " + next);
      }
    }

    assertThat(
            Pattern.compile("(?m)^  (\\w+ --> \\w+):")
                .matcher(Files.readString(Path.of("..", "design.md")))
                .results()
                .map(edge -> edge.group(1)))
        .containsExactlyInAnyOrderElementsOf(transitions);
  }

  /**
   * Returns a group that has settled number 1, and holds one message unless it is open or ended.
   */
  private static MessageGroup row(GroupState state) {
    int held = state == GroupState.OPEN || state == GroupState.ENDED ? 0 : 1;
    return new MessageGroup(
        state, OptionalLong.of(1), 1, 0, held, Optional.empty(), Optional.empty());
  }

  private static String result(String event, MessageGroup group) {
    if (Character.isUpperCase(event.charAt(0))) {
      GroupAction action = GroupAction.valueOf(event.replaceFirst(",.*", ""));
      // A restart needs a kept message.
      int held =
          action == GroupAction.RESTART ? 1 : event.endsWith("empty") ? 0 : group.heldCount();
      MessageGroup row = group.addHeld(held - group.heldCount());
      return action.isPossibleIn(group.state()) ? row.after(action).state().label() : "-";
    }
    boolean hasNextHeld = group.heldCount() > 0 && group.state() != GroupState.PAUSED;
    if ((event.startsWith("fails") && !group.isActive())
        || (event.startsWith("held") && !hasNextHeld)) {
      return "-"; // The handler does not run.
    }
    Decision decision = decide(event, group);
    return decision.outcome().fate().label() + " " + decision.next().state().label();
  }

  private static Decision decide(String event, MessageGroup group) {
    IncomingMessage first = delivered(Messages.sequenced("A", 1));
    IncomingMessage next = delivered(Messages.sequenced("A", 2));
    GroupRules.Known known =
        new GroupRules.Known(Optional.of(KnownMessage.held(row(first).message())), List.of());
    return switch (event) {
      case "next" -> RULES.arrive(group, next, GroupRules.Known.NOTHING);
      case "last" ->
          RULES.arrive(group, delivered(Messages.last("A", 2)), GroupRules.Known.NOTHING);
      case "early" ->
          RULES.arrive(group, delivered(Messages.sequenced("A", 4)), GroupRules.Known.NOTHING);
      case "duplicate" -> RULES.arrive(group, first, known);
      case "conflict" ->
          RULES.arrive(group, delivered(first.raw().withBody(new byte[] {'1'})), known);
      case "fails" -> RULES.giveUp(group, next, Reason.ATTEMPTS, "", false);
      case "fails, skip" -> rules(OnExhausted.SKIP).giveUp(group, next, Reason.ATTEMPTS, "", false);
      case "held next" -> resume(group, next);
      case "held last" -> resume(group, delivered(Messages.last("A", 2)));
      case "held fails" -> RULES.giveUp(group, held(next), Reason.ATTEMPTS, "", false);
      case "partly applied" -> RULES.park(group, next, Reason.PARTLY_APPLIED, "");
      default -> throw new IllegalArgumentException(event);
    };
  }

  private static Decision resume(MessageGroup group, IncomingMessage message) {
    return RULES.resume(
        group, held(message), new Source.Held(row(message)), GroupRules.Known.NOTHING);
  }

  private static IncomingMessage delivered(RawMessage raw) {
    return IncomingMessage.of(DECODER.decode(raw).orThrow(), () -> Duration.ZERO);
  }

  private static IncomingMessage held(IncomingMessage message) {
    return IncomingMessage.held(message.decoded(), row(message));
  }

  private static HeldRow row(IncomingMessage message) {
    return new HeldRow(
        1,
        new HeldMessage(
            Reason.BEHIND,
            message.decoded().keys(),
            true,
            message.fingerprint(),
            message.raw(),
            0,
            Optional.empty()),
        Instant.EPOCH,
        OptionalLong.empty());
  }

  private static GroupRules rules(OnExhausted policy) {
    return new GroupRules(TestParts.SEQUENCES_FROM_ONE, policy, OnReordered.APPLY, 10);
  }
}
