package dev.lanekeeper.e2e.faults;

import static java.util.Objects.requireNonNull;

import com.example.steps.ModelHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The events and faults of one history, generated deterministically from a seed. Immutable. */
record Scenario(long seed, Setup setup, List<Round> rounds, int maxDeferred) {

  /**
   * Two bursts of sends, before and during a fault. The first has slow events, so that the fault
   * meets deferred messages.
   *
   * @param target the affected worker or group, modulo their count
   */
  record Round(List<Event> before, Fault fault, int target, List<Event> during) {

    List<Event> events() {
      return Stream.concat(before.stream(), during.stream()).toList();
    }
  }

  /** Enough for one of two workers to count as failing. */
  private static final int MANY_GROUPS = 24;

  private static final int GROUPS = 4;
  private static final int EVENTS_PER_BURST = 16;

  /** Draws a scenario that has every possible fault once, in random order. */
  static Scenario draw(long seed, Setup setup) {
    List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
    faults.removeIf(fault -> !fault.isPossibleIn(setup));
    return drawInRandomOrder(seed, setup, faults);
  }

  /** Draws the events for the given faults. */
  static Scenario draw(long seed, Setup setup, List<Fault> faults) {
    Generator events = new Generator(new Random(seed), setup.handler() == Setup.Handler.EFFECT);
    return new Scenario(
        seed, setup, faults.stream().map(events::round).toList(), seed % 5 == 0 ? 10 : 1000);
  }

  /**
   * Draws a scenario for each database, and deals the faults to those that can have them in turn.
   */
  static List<Scenario> drawEachFaultOnce(long seed, String mode) {
    SplittableRandom random = new SplittableRandom(seed + mode.hashCode());
    Setup.Handler[] handlers = Setup.Handler.values();
    Map<Setup, List<Fault>> dealt = new LinkedHashMap<>();
    for (Setup.Database database : Setup.Database.values()) {
      Setup.Handler handler = handlers[random.nextInt(handlers.length)];
      dealt.put(new Setup(mode, database, handler, 1 + random.nextInt(2)), new ArrayList<>());
    }
    List<Setup> turns = new ArrayList<>(dealt.keySet());
    Collections.rotate(turns, random.nextInt(turns.size()));
    for (Fault fault : Fault.values()) {
      Setup next = turns.stream().filter(fault::isPossibleIn).findFirst().orElseThrow();
      requireNonNull(dealt.get(next)).add(fault);
      turns.remove(next);
      turns.add(next);
    }
    return dealt.entrySet().stream()
        .map(share -> drawInRandomOrder(random.nextInt(1 << 30), share.getKey(), share.getValue()))
        .toList();
  }

  private static Scenario drawInRandomOrder(long seed, Setup setup, List<Fault> faults) {
    Collections.shuffle(faults, new Random(seed));
    // Without bookmarks, the checkpoints stay ahead for a while; see pull-mode.md.
    if (!setup.pulls() && faults.remove(Fault.TRUNCATE_BROKER)) {
      faults.add(Fault.TRUNCATE_BROKER);
    }
    return draw(seed, setup, faults);
  }

  /** Returns each event once, in the order of its group. */
  List<Event> events() {
    return rounds.stream()
        .flatMap(round -> round.events().stream())
        .distinct()
        .sorted(Comparator.comparing(Event::group).thenComparingInt(Event::number))
        .toList();
  }

  List<Fault> faults() {
    return rounds.stream().map(Round::fault).toList();
  }

  @Override
  public String toString() {
    return seed
        + " "
        + setup
        + " "
        + faults().stream().map(Fault::name).collect(Collectors.joining(" "));
  }

  private static final class Generator {
    private final Random random;
    private final boolean callsMostly;
    private final Map<String, Integer> lastNumbers = new HashMap<>();
    private final List<Event> sent = new ArrayList<>();

    Generator(Random random, boolean callsMostly) {
      this.random = random;
      this.callsMostly = callsMostly;
    }

    Round round(Fault fault) {
      if (!fault.steps().isEmpty()) {
        return new Round(reaching(fault), fault, 0, List.of());
      }
      if (fault == Fault.KILL_IN_TRANSACTION || fault == Fault.FREEZE_IN_TRANSACTION) {
        List<Event> blocked = new ArrayList<>(oneEach("neighbour-", 32));
        blocked.addAll(16, ledBy(fault, false, Event.AWAIT, Event.Repair.NONE));
        return new Round(blocked, fault, 0, oneEach("spread-", 40));
      }
      if (fault == Fault.LOSE_RECEIVE_RESPONSE || fault == Fault.SILENCE_DATABASE_FOR_ONE) {
        String instruction = fault == Fault.LOSE_RECEIVE_RESPONSE ? Event.APPLY : Event.AWAIT;
        return new Round(
            ledBy(fault, false, instruction, Event.Repair.NONE), fault, 0, oneEach("spread-", 8));
      }
      if (fault == Fault.KILL_RELAY || fault == Fault.SILENCE_PROXY_FOR_RELAY) {
        return new Round(
            oneEach(ModelHandler.Sending.GROUPS, 4),
            fault,
            0,
            oneEach(ModelHandler.Sending.GROUPS, 8));
      }
      if (fault == Fault.BLOCK_HANDLER) {
        List<Event> blocked = new ArrayList<>(oneEach("neighbour-", 32));
        blocked.add(16, next("neighbour-latch", false, Event.AWAIT, Event.Repair.NONE));
        return new Round(blocked, fault, 0, oneEach("neighbour-healthy-", 8));
      }
      if (fault == Fault.BAD_RELEASE_ON_ONE || fault == Fault.BAD_RELEASE_ON_BOTH) {
        return new Round(
            oneEach("neighbour-release-", MANY_GROUPS),
            fault,
            0,
            oneEach("neighbour-release-", MANY_GROUPS + 8));
      }
      if (fault == Fault.EXHAUST_POOL) {
        return new Round(
            List.of(next("pool", false, Event.EXHAUST_POOL, Event.Repair.NONE)),
            fault,
            0,
            oneEach("beside-pool-", 8));
      }
      if (fault == Fault.BROKEN_RUN) {
        List<Event> broken =
            IntStream.range(0, MANY_GROUPS)
                .mapToObj(group ->
                    next("neighbour-broken-" + group, false, "fail-until-fixed", Event.Repair.SKIP))
                .toList();
        return new Round(broken, fault, 0, oneEach("neighbour-behind-", 8));
      }
      List<Event> before = burst(true);
      int target = random.nextInt(100);
      List<Event> during = new ArrayList<>(burst(false));
      if (fault == Fault.FATAL_MESSAGE || fault == Fault.FATAL_MESSAGE_ALONE) {
        during.add(
            EVENTS_PER_BURST / 2,
            next(fault.name(), false, "crash-until-fixed", Event.Repair.FIX_AND_REDRIVE));
      }
      return new Round(before, fault, target, during);
    }

    /** Returns events that lead a worker to the steps of a crash, followed by ordinary ones. */
    private List<Event> reaching(Fault crash) {
      boolean arrivesEarly =
          crash == Fault.CRASH_AFTER_HOLDING || crash == Fault.CRASH_WHILE_DRAINING;
      List<Event> events =
          switch (crash) {
            case CRASH_AFTER_LEASE_EXTENSION -> ledBy(crash, false, Event.AWAIT, Event.Repair.NONE);
            case CRASH_BEFORE_CALL, CRASH_AFTER_CALL ->
                ledBy(crash, false, Event.CALL, Event.Repair.NONE);
            case CRASH_AFTER_PARKING, CRASH_WHILE_REDRIVING ->
                ledBy(crash, true, "fail-until-fixed", Event.Repair.FIX_AND_REDRIVE);
            default -> ledBy(crash, arrivesEarly, Event.APPLY, Event.Repair.NONE);
          };
      if (arrivesEarly) {
        Collections.reverse(events);
      }
      for (int i = 0; i < 18; i++) {
        events.add(next("beside-crash-" + i % 6, i % 2 == 0, Event.APPLY, Event.Repair.NONE));
      }
      return events;
    }

    /** Returns an event in the fault's own group, and three successors. */
    private List<Event> ledBy(
        Fault fault, boolean isSequenced, String instruction, Event.Repair repair) {
      String group = "neighbour-" + fault;
      List<Event> events = new ArrayList<>(List.of(next(group, isSequenced, instruction, repair)));
      for (int i = 0; i < 3; i++) {
        events.add(next(group, isSequenced, Event.APPLY, Event.Repair.NONE));
      }
      return events;
    }

    private List<Event> oneEach(String prefix, int groups) {
      return IntStream.range(0, groups)
          .mapToObj(group -> next(prefix + group, false, Event.APPLY, Event.Repair.NONE))
          .toList();
    }

    List<Event> burst(boolean isSlow) {
      List<Event> burst = new ArrayList<>();
      if (isSlow) {
        burst.add(next("slow", false, "sleep " + (900 + random.nextInt(600)), Event.Repair.NONE));
        burst.add(next("slow", false, Event.APPLY, Event.Repair.NONE));
      }
      for (int i = 0; i < EVENTS_PER_BURST; i++) {
        burst.add(
            random.nextInt(3) == 0
                ? next("hot", false, "sleep " + random.nextInt(80), Event.Repair.NONE)
                : ordinary());
      }
      swapSequenced(burst);
      sent.addAll(burst);
      // Recent events are sent again, because they may still be deferred.
      for (int i = 0; i < 3; i++) {
        burst.add(
            sent.get(
                sent.size() - 1 - random.nextInt(Math.min(sent.size(), 3 * EVENTS_PER_BURST))));
      }
      return List.copyOf(burst);
    }

    private Event ordinary() {
      boolean isSequenced = random.nextBoolean();
      String group = (isSequenced ? "sequenced-" : "plain-") + random.nextInt(GROUPS);
      return switch (random.nextInt(60)) {
        case 0 -> next(group, isSequenced, "fail-until-fixed", Event.Repair.FIX_AND_REDRIVE);
        case 1 -> next(group, isSequenced, "reject", Event.Repair.REPLACE);
        case 2 -> next(group, isSequenced, "reject", Event.Repair.SKIP);
        case 3, 4, 5, 6 ->
            next(group, isSequenced, "fail " + (1 + random.nextInt(2)), Event.Repair.NONE);
        case 7, 8, 9, 10, 11, 12 -> next(group, isSequenced, Event.CALL, Event.Repair.NONE);
        default ->
            next(group, isSequenced, callsMostly ? Event.CALL : Event.APPLY, Event.Repair.NONE);
      };
    }

    private Event next(String group, boolean isSequenced, String instruction, Event.Repair repair) {
      return new Event(
          group, lastNumbers.merge(group, 1, Integer::sum), isSequenced, instruction, repair);
    }

    private void swapSequenced(List<Event> burst) {
      for (int i = 0; i < burst.size(); i++) {
        int other = random.nextInt(burst.size());
        if (burst.get(i).isSequenced() && burst.get(other).isSequenced()) {
          Collections.swap(burst, i, other);
        }
      }
    }
  }
}
