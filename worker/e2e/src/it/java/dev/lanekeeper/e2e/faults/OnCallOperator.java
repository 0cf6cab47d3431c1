package dev.lanekeeper.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Repairs the groups of a history with the commands of the runbooks. Not thread-safe. */
final class OnCallOperator {

  private static final String PARKED_HEADS =
      """
      select event_id from held_message held
        join message_group known on known.name = held.message_group and known.reason = held.why
       where known.state = 'parked' and held.status = 'held'
      """;

  private final Model model;
  private final Topics topics;
  private final String consumerGroup;
  private final LedgerDatabase database;
  private final Path correctedBody;
  private final Set<String> redrivenGroups = new HashSet<>();

  OnCallOperator(
      Model model, Topics topics, String consumerGroup, LedgerDatabase database, Path folder)
      throws IOException {
    this.model = model;
    this.topics = topics;
    this.consumerGroup = consumerGroup;
    this.database = database;
    this.correctedBody = Files.writeString(folder.resolve("corrected"), Event.APPLY);
  }

  void run(String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(
        List.of("--reason=model", "--db=" + database.url(), "--group=" + consumerGroup));
    if (command[0].equals("groups")) {
      arguments.add("--topic=" + topics.of(command[2]));
    }
    // After a broker's loss, the workers pause for their rewind, and take no redrive meanwhile.
    ProgramResult result =
        await()
            .atMost(TestBed.TIMEOUT)
            .pollInSameThread()
            .pollDelay(Duration.ZERO)
            .until(
                () -> InProcessCommands.worker(arguments),
                attempt -> !attempt.stderr().contains("resume a worker and repeat the command"));
    // With 65, a redrive has stopped at the next poison message, or the group was already paused.
    assertThat(result.exitCode()).as(result.stderr()).isIn(0, 65);
  }

  /** Resumes the paused groups, and repairs the first message of each parked one. */
  void repair() {
    database
        .query("select name from message_group where state = 'paused'")
        .forEach(group -> run("groups", "resume", group));
    database.query(PARKED_HEADS).stream().map(model::event).forEach(this::repair);
  }

  private void repair(Event head) {
    switch (head.repair()) {
      // A redrive makes only one attempt, so an event that fails once can stop it.
      case NONE ->
          assertThat(redrivenGroups).as("%s has parked its group", head).contains(head.group());
      case FIX_AND_REDRIVE ->
          database.execute("insert into fixed_event values ('" + head.id() + "')");
      case REPLACE -> run("groups", "replace-head", head.group(), "--body=" + correctedBody);
      case SKIP -> {
        run("groups", "skip-head", head.group());
        return;
      }
    }
    redrivenGroups.add(head.group());
    run("groups", "redrive", head.group());
  }
}
