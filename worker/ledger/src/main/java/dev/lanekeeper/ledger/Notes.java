package dev.lanekeeper.ledger;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Collects warnings and unusual spellings (input that is readable, but not in the documented
 * notation) for a command's summary. Each kind is reported once, with its first position and its
 * count. Not thread-safe.
 */
public final class Notes {
  private final Map<String, Note> notesByKind = new LinkedHashMap<>();
  private final Set<String> changedReadings = new TreeSet<>();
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
   * Adds an unusual spelling, which {@code --strict} refuses.
   *
   * @param kind the key under which occurrences are counted
   * @param text supplies the note for the first occurrence
   */
  public void addSpelling(Position position, String kind, Supplier<String> text) {
    add(position, kind, text, true);
  }

  /**
   * Adds an unusual spelling that is typical of database exports, such as {@code NULL} for a
   * missing value. These spellings are tracked separately because early versions skipped such
   * records as invalid, so an interrupted run of those versions cannot be resumed at the same
   * record number.
   */
  public void addExportSpelling(Position position, String kind, Supplier<String> text) {
    hasExportSpellings = true;
    addSpelling(position, kind, text);
  }

  public boolean hasExportSpellings() {
    return hasExportSpellings;
  }

  /**
   * Records that the input has something with which earlier versions sent other records. Their
   * checkpoints count records, and must therefore not be continued.
   */
  public void addChangedReading(String subject) {
    changedReadings.add(subject);
  }

  public Set<String> changedReadings() {
    return Set.copyOf(changedReadings);
  }

  /** Adds a warning about content that is valid but may be unintended. */
  public void addWarning(Position position, String kind, Supplier<String> text) {
    add(position, kind, text, false);
  }

  private void add(Position position, String kind, Supplier<String> text, boolean spelling) {
    notesByKind.computeIfAbsent(kind, first -> new Note(position, text.get(), spelling)).count++;
  }

  /** Returns all notes, each with its file and line. */
  public List<String> lines() {
    return notesByKind.values().stream().map(Note::line).toList();
  }

  /** Returns the note of one kind, with its file and line. */
  public Optional<String> line(String kind) {
    return Optional.ofNullable(notesByKind.get(kind)).map(Note::line);
  }

  /** Returns only the notes about unusual spellings. */
  public List<String> spellings() {
    return notesByKind.values().stream().filter(note -> note.spelling).map(Note::line).toList();
  }
}
