package dev.lanekeeper.localbroker;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time without a heartbeat after which a client is considered dead, so that its unacknowledged
 * messages can go to other clients. Written as {@code 30s} or {@code 2m}.
 */
record DeadClientTimeout(Duration duration) {
  private static final Pattern TEXT = Pattern.compile("([0-9]{1,6})(s|m)");

  /** The minimum is two heartbeat intervals, so that one lost heartbeat is tolerated. */
  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(20);

  DeadClientTimeout {
    if (duration.compareTo(MIN_TIMEOUT) < 0) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "dead client timeout %d s: write at least %d s, as clients send a heartbeat every 10 s",
              duration.toSeconds(),
              MIN_TIMEOUT.toSeconds()));
    }
  }

  static DeadClientTimeout parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "dead client timeout \"%s\": write seconds or minutes, as in 30s or 2m",
              text));
    }
    long number = Long.parseLong(matcher.group(1));
    return new DeadClientTimeout(
        matcher.group(2).equals("s") ? Duration.ofSeconds(number) : Duration.ofMinutes(number));
  }
}
