package dev.lanekeeper.producer.record;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What was read although files do not spell it as documented, and what people should know about
 * their records: each kind once, with its first place and how often it occurs. For one thread.
 */
public final class Notes {
  private final Map<String, Note> found = new LinkedHashMap<>();
  private boolean hasExportSpellings;

  private static final class Note {
    private final Position first;
    private final String text;
    private final boolean spelling;
    private long count;

    Note(Position first, String text, boolean spelling) {
      this.first = first;
      this.text = text;
      this.spelling = spelling;
    }

    String line() {
      return first
          + ": "
          + text
          + (count > 1 ? String.format(Locale.ROOT, " (%d times in all)", count) : "");
    }
  }

  /**
   * Adds another spelling that can only mean one thing.
   *
   * @param kind what counts as the same again
   * @param text what was read as what; asked for the first one only
   */
  public void addSpelling(Position position, String kind, Supplier<String> text) {
    add(position, kind, text, true);
  }

  /**
   * Adds a spelling that the first released versions treated as an invalid record. Their
   * checkpoints do not count such a record if its order was skipped.
   */
  public void addExportSpelling(Position position, String kind, Supplier<String> text) {
    hasExportSpellings = true;
    addSpelling(position, kind, text);
  }

  public boolean hasExportSpellings() {
    return hasExportSpellings;
  }

  /** Adds what is right in the file, and may still be not what is meant. */
  public void addWarning(Position position, String kind, Supplier<String> text) {
    add(position, kind, text, false);
  }

  private void add(Position position, String kind, Supplier<String> text, boolean spelling) {
    found.computeIfAbsent(kind, first -> new Note(position, text.get(), spelling)).count++;
  }

  /** All of them, one line each, with file and line. */
  public List<String> lines() {
    return found.values().stream().map(Note::line).toList();
  }

  /** Those about spelling, which a clean file has none of. */
  public List<String> spellings() {
    return found.values().stream().filter(note -> note.spelling).map(Note::line).toList();
  }
}
