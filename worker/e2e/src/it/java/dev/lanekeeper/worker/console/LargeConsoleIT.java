package dev.lanekeeper.worker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.worker.operate.CommandHints;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Pages load quickly from a large database. Filling it takes minutes, so the test needs {@code
 * -Plong}.
 */
@Tag("long")
@Isolated("it measures times")
class LargeConsoleIT {
  private static final Duration LIMIT = Duration.ofMillis(200);
  private static final Duration FIRST_LIMIT = Duration.ofSeconds(1);
  private static final int REQUESTS = 40;
  private static final List<String> PAGES =
      List.of(
          "",
          "groups",
          "groups?state=parked&show=more",
          "groups?name=G77",
          "groups?state=parked&reason=attempts&error=no+answer+after+*",
          "groups?error=happened+once",
          "groups?error=never+happened",
          "groups?age=1h",
          "group?topic=test&name=G4711",
          "all",
          "find?q=A4711",
          "find?q=G4711",
          "find?q=17",
          "find?q=s%234000000",
          "find?q=unknown",
          "find?q=m",
          "failures",
          "dead-letters",
          "effects",
          "log");

  @Test
  void everyPageIsQuick() throws Exception {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    try (Database database = TestDatabases.open(url)) {
      // A plain connection, because vacuum cannot run in a transaction.
      Jdbi.create(url).useHandle(LargeConsoleIT::fill);
      try (Console console =
          new Console(
              new ConsoleSettings(
                  "tests", false, "127.0.0.1", 0, Optional.empty(), false, Optional.empty()),
              database,
              CommandHints.PLAIN,
              Optional.empty())) {
        Map<String, Long> slow = new LinkedHashMap<>();
        FormClient client = new FormClient(console.url());
        client.get("livez"); // Loads the classes of the test's own client.
        long begun = System.nanoTime();
        String first = client.get("");
        Duration firstTime = Duration.ofNanos(System.nanoTime() - begun);
        System.out.printf("%4d ms  the first request%n", firstTime.toMillis());
        assertThat(first).contains("groups are parked");
        assertThat(firstTime).isLessThan(FIRST_LIMIT);
        await()
            .atMost(Duration.ofMinutes(2))
            .until(() -> !client.get("").contains("still counting"));
        for (String page : PAGES) {
          long millis = percentile95(console.url() + page);
          System.out.printf("%4d ms  /%s%n", millis, page);
          if (millis > LIMIT.toMillis()) {
            slow.put(page, millis);
          }
        }
        assertThat(slow).isEmpty();
      }
    }
  }

  private static long percentile95(String url) throws Exception {
    HttpClient client = HttpClient.newHttpClient();
    HttpRequest request = HttpRequest.newBuilder(URI.create(url)).build();
    long[] nanos = new long[REQUESTS];
    client.send(request, HttpResponse.BodyHandlers.ofString());
    for (int i = 0; i < REQUESTS; i++) {
      long begun = System.nanoTime();
      HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
      nanos[i] = System.nanoTime() - begun;
      assertThat(answer.statusCode()).as(url).isEqualTo(200);
    }
    Arrays.sort(nanos);
    return Duration.ofNanos(nanos[REQUESTS * 95 / 100]).toMillis();
  }

  /** 5 million settled messages, 100,000 parked groups, 1 million held messages. */
  private static void fill(Handle handle) {
    handle.execute(
        """
        insert into inbox
          (consumer_group, source, event_id, topic, message_group, sequence, fingerprint, fate,
           attempts, received_at, settled_at, message_id, delivery_attempt)
        select 'tests', 's', x::text, 'test', 'A' || x % 500000, x / 500000 + 1, 'f', 'applied', 1,
               now() - x * interval '10 milliseconds', now() - x * interval '10 milliseconds', 'm', 1
          from generate_series(1, 5000000) x
        """);
    handle.execute(
        """
        insert into message_group
          (consumer_group, topic, name, state, last_sequence, held_count, reason, changed_by,
           changed_at)
        select 'tests', 'test', 'A' || x, 'open', 10, 0, null, 'worker', now()
          from generate_series(1, 500000) x
        union all
        select 'tests', 'test', 'G' || x, 'parked', 0, 10, 'attempts', 'worker',
               now() - x * interval '1 second'
          from generate_series(1, 100000) x
        """);
    handle.execute(
        """
        insert into held_message
          (consumer_group, topic, message_group, position, status, why, source, event_id, sequence,
           fingerprint, message_keys, properties, body, message_id, delivery_attempt, born_at,
           attempts, last_error, received_at, held_at)
        select 'tests', 'test', 'G' || x / 10 + 1, x % 10 + 1,
               case when x % 100 = 99 then 'dead' else 'held' end,
               case when x % 10 = 0 then 'attempts' else 'behind' end, 's', 'h' || x, x % 10 + 1,
               'f', '', '{}', convert_to(repeat('x', 500), 'UTF8'), 'm', 1, now(), 5,
               case when x % 10 = 0 then 'no answer after ' || x end,
               now() - x * interval '100 milliseconds', now() - x * interval '100 milliseconds'
          from generate_series(0, 999999) x
        """);
    handle.execute(
        """
        update held_message set last_error = 'this happened once'
         where message_group = 'G99999' and position = 1
        """);
    for (String table : List.of("inbox", "message_group", "held_message")) {
      handle.execute("vacuum analyze " + table);
    }
  }
}
