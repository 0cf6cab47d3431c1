package dev.lanekeeper.worker.operate;

import java.util.List;

/** Formats lists as English text. Stateless. */
public final class ListText {
  private ListText() {}

  /** Returns a text such as "a, b and c". */
  public static String of(List<String> items) {
    int last = items.size() - 1;
    return last < 1
        ? String.join("", items)
        : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
  }
}
