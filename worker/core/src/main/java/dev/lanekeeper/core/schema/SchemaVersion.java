package dev.lanekeeper.core.schema;

import java.util.Arrays;

/** The number of a migration, such as 17.2. Immutable. */
record SchemaVersion(String text) implements Comparable<SchemaVersion> {
  @Override
  public int compareTo(SchemaVersion other) {
    return Arrays.compare(numbers(), other.numbers());
  }

  boolean isAfter(SchemaVersion other) {
    return compareTo(other) > 0;
  }

  private long[] numbers() {
    return Arrays.stream(text.split("\\.")).mapToLong(Long::parseLong).toArray();
  }

  @Override
  public String toString() {
    return text;
  }
}
