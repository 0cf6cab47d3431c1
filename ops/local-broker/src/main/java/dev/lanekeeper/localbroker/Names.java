package dev.lanekeeper.localbroker;

import java.util.Locale;
import java.util.regex.Pattern;

/** Validates names of topics and consumer groups. The character % is reserved for RocketMQ. */
final class Names {
  private static final Pattern NAME =
      Pattern.compile("(?=.{1,120}$)([a-zA-Z0-9_-]+%)?[a-zA-Z0-9_-]+");

  private Names() {}

  static String check(String kind, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT, "%s \"%s\": a name has 1 to 120 letters, digits, - and _", kind, name));
    }
    return name;
  }
}
