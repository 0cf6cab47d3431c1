package dev.lanekeeper.worker.console;

import dev.lanekeeper.worker.consumer.ConsumerPause;
import dev.lanekeeper.worker.operate.request.RequestProgress;
import java.time.Instant;
import java.util.Optional;

/**
 * What every page shows around its content. Immutable.
 *
 * @param title for the browser's tab
 * @param section the link that is current
 * @param now the database's time
 * @param pause the pause of the whole consumer group
 * @param redrive of many groups that is running
 * @param visitor who looks at it
 */
public record Frame(
    String title,
    Section section,
    String consumerGroup,
    Instant now,
    Optional<ConsumerPause> pause,
    Optional<RequestProgress> redrive,
    Links links,
    Visitor visitor) {

  /** The pages that are always one click away. */
  public enum Section {
    OVERVIEW("Overview", "./"),
    GROUPS("Groups", "groups"),
    FAILURES("Failures", "failures"),
    DEAD_LETTERS("Dead letters", "dead-letters"),
    EFFECTS("Effects", "effects"),
    ACTIONS("Log", "log");

    private final String label;
    private final String path;

    Section(String label, String path) {
      this.label = label;
      this.path = path;
    }

    public String label() {
      return label;
    }

    public String path() {
      return path;
    }
  }

  /** For how long something has been so, in its largest unit. */
  public String age(Instant since) {
    return Text.age(since, now);
  }
}
