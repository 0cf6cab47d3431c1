package dev.lanekeeper.producer.journal;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where a run sends its messages. An unknown part is empty, and matches every value: receipts up to
 * version 0.6.0 name no destination. Immutable.
 *
 * @param endpoints the addresses of the proxy, followed by {@code /NAMESPACE} if there is one
 * @param isDryRun whether the run sends nothing
 */
public record Destination(String endpoints, String topic, boolean isDryRun) {
  /** The destination of a command that only reads files. */
  public static final Destination NONE = new Destination("", "", true);

  private static final Pattern LOOPBACK = Pattern.compile("^(localhost|\\[::1]):");

  /** Returns why the receipt of an earlier run proves nothing about this destination. */
  Optional<String> conflictWith(Destination earlier) {
    if (earlier.isDryRun && !isDryRun) {
      return Optional.of("a dry run wrote this receipt, so its record was not sent");
    }
    if (!topic.isEmpty() && !earlier.topic.isEmpty() && !topic.equals(earlier.topic)) {
      return Optional.of("this receipt is for topic '" + earlier.topic + "', not '" + topic + "'");
    }
    if (bothNameEndpoints(earlier) && !namespace().equals(earlier.namespace())) {
      return Optional.of(
          "this receipt is for namespace '" + earlier.namespace() + "', not '" + namespace() + "'");
    }
    return Optional.empty();
  }

  /** Returns whether the two have no address in common. They can still be the same cluster. */
  boolean hasOtherAddressesThan(Destination earlier) {
    return bothNameEndpoints(earlier) && Collections.disjoint(addresses(), earlier.addresses());
  }

  private boolean bothNameEndpoints(Destination other) {
    return !endpoints.isEmpty() && !other.endpoints.isEmpty();
  }

  private List<String> addresses() {
    return Stream.of(endpoints.split("/", 2)[0].toLowerCase(Locale.ROOT).split(";", -1))
        .map(address -> LOOPBACK.matcher(address).replaceFirst("127.0.0.1:"))
        .toList();
  }

  private String namespace() {
    return endpoints.contains("/") ? endpoints.split("/", 2)[1] : "";
  }
}
