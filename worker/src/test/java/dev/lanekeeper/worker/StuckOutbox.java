package dev.lanekeeper.worker;

import org.jdbi.v3.core.Jdbi;

/** A message that has waited in the outbox for ten minutes, with three failed sends. */
public final class StuckOutbox {
  public static final String ERROR = "<b>refused";

  private StuckOutbox() {}

  public static void write(Jdbi jdbi) {
    jdbi.useTransaction(handle -> {
      handle.execute(
          """
          insert into outbox
            (topic, message_group, sequence, source, event_id, type, body, written_at)
          values
            ('mail', 'ada', 1, '/test', '1', 'test', ?, current_timestamp - interval '10' minute)
          """,
          (Object) new byte[] {1});
      handle.execute("insert into outbox_failure values ('mail', 3, ?, current_timestamp)", ERROR);
    });
  }
}
