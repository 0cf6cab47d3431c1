package dev.lanekeeper.ledger;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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

  private enum Category {
    SPELLING,
    WARNING,
    URGENT_WARNING,
    SUSPICION
  }

  private static final class Note {
    private final Position first;
    private final String text;
    private final Category category;
    private long count;

    Note(Position first, String text, Category category) {
      this.first = first;
      this.text = text;
      this.category = category;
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
    add(position, kind, text, Category.SPELLING);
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
    add(position, kind, text, Category.WARNING);
  }

  /** Adds a warning that would come too late after sending, such as one about the order. */
  public void addUrgentWarning(Position position, String kind, Supplier<String> text) {
    add(position, kind, text, Category.URGENT_WARNING);
  }

  /**
   * Adds a sign that the input is broken although its records are valid. Such input is refused,
   * unless the user accepts it.
   */
  public void addSuspicion(Position position, String kind, Supplier<String> text) {
    add(position, kind, text, Category.SUSPICION);
  }

  private void add(Position position, String kind, Supplier<String> text, Category category) {
    notesByKind.computeIfAbsent(kind, _ -> new Note(position, text.get(), category)).count++;
  }

  public boolean has(String kind) {
    return notesByKind.containsKey(kind);
  }

  /** Returns all notes, each with its file and line. */
  public List<String> lines() {
    return notesByKind.values().stream().map(Note::line).toList();
  }

  /** Returns only the warnings that a command shows before it sends. */
  public List<String> urgentWarnings() {
    return linesOf(Category.URGENT_WARNING);
  }

  /** Returns only the signs that the input is broken. */
  public List<String> suspicions() {
    return linesOf(Category.SUSPICION);
  }

  /** Returns only the notes about unusual spellings. */
  public List<String> spellings() {
    return linesOf(Category.SPELLING);
  }

  private List<String> linesOf(Category category) {
    return notesByKind.values().stream()
        .filter(note -> note.category == category)
        .map(Note::line)
        .toList();
  }
}
