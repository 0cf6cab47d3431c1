package dev.lanekeeper.worker.console;

import dev.lanekeeper.worker.consumer.ConsumerPause;
import dev.lanekeeper.worker.operate.request.RequestProgress;
import java.time.Instant;
import java.util.Optional;

/**
 * The data of the layout that all pages share. Immutable.
 *
 * @param section the current entry of the navigation
 * @param now the database's time
 * @param pause the pause of the consumer group
 * @param redrive the open bulk redrive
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

  /** The entries of the navigation. */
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

  /** Formats the time since an instant, in its largest unit. */
  public String age(Instant since) {
    return Text.age(since, now);
  }
}
