package dev.lanekeeper.benchmark;

import dev.lanekeeper.benchmark.consumer.Subject;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.output.CountText;

/** A kind of consumer, with its database and its number of processes. Immutable. */
record Deployment(DatabaseProduct product, Subject subject, int workers) {
  /** Returns the baseline that Lanekeeper is compared with: one hand-written listener. */
  static Deployment listener(DatabaseProduct product) {
    return new Deployment(product, Subject.B, 1);
  }

  static String displayName(DatabaseProduct product) {
    return switch (product) {
      case H2 -> "H2";
      case POSTGRESQL -> "PostgreSQL";
      case MARIADB -> "MariaDB";
    };
  }

  /** Returns the display name of this deployment, without the kind of database. */
  String label() {
    return subject.isLanekeeper()
        ? subject.label() + ", " + CountText.of(workers, "worker")
        : subject.label();
  }

  @Override
  public String toString() {
    return displayName(product) + ", " + label();
  }
}
