package dev.lanekeeper.ledger;

/**
 * Handles the markers that export tools write into CSV values: a leading backtick, which makes a
 * spreadsheet keep a value as text, and a database's {@code NULL} or {@code \N}.
 *
 * <p>By default, a marker is kept if the record is valid with it. The record may already have been
 * sent with the marker. Removing the marker from an id would change the dedup key, and the worker
 * would apply the record again. Not thread-safe.
 *
 * <p>A ledger record needs no option if the marker cannot be data. If its operation begins with a
 * backtick, the backticks of the whole record are removed. If a number, currency, time or boolean
 * is {@code NULL}, each {@code NULL} of that record is a missing value, except in the order id.
 */
public final class ExportMarkers {
  private final ValueRules rules;
  private final Notes notes;

  public ExportMarkers(ValueRules rules, Notes notes) {
    this.rules = rules;
    this.notes = notes;
  }

  static boolean hasBacktick(String text) {
    return text.startsWith("`");
  }

  static boolean isNull(String text) {
    return text.equals("NULL") || text.equals("\\N");
  }

  /**
   * Returns a value without its leading backtick, or unchanged if backticks are to be kept.
   *
   * @param byDefault whether to keep or remove the backtick if the user has not set the option for
   *     backticks
   */
  public String removeBacktick(Position position, String text, Cleanup byDefault) {
    if (!hasBacktick(text) || rules.backticks().orElse(byDefault) == Cleanup.KEEP) {
      return text;
    }
    notes.addExportSpelling(position, "backtick", () -> "the backtick before a value left out");
    return text.substring(1);
  }

  /**
   * Returns whether a value is a null marker, such as {@code NULL}, that is to be read as a missing
   * value.
   *
   * @param byDefault whether to keep or remove the marker if the user has not set the option for
   *     null markers
   */
  public boolean isMissing(Position position, String text, Cleanup byDefault) {
    if (!isNull(text) || rules.nulls().orElse(byDefault) == Cleanup.KEEP) {
      return false;
    }
    notes.addExportSpelling(position, "null", () -> text + " read as a missing value");
    return true;
  }

  /**
   * Warns if a value still has a marker, and the user has not chosen whether to keep or remove such
   * markers.
   */
  public void warnIfKept(Position position, String field, String text) {
    if (hasBacktick(text) && rules.backticks().isEmpty()) {
      notes.addSpelling(
          position,
          "kept backtick",
          () ->
              field
                  + " "
                  + ValueQuoter.quote(text)
                  + " is sent with its backtick"
                  + advice("--backticks"));
    } else if (isNull(text) && rules.nulls().isEmpty()) {
      notes.addSpelling(
          position,
          "kept null " + field,
          () ->
              field
                  + " "
                  + ValueQuoter.quote(text)
                  + " looks like a missing value, but is sent as text"
                  + advice("--nulls"));
    }
  }

  /**
   * Returns the advice to append to a warning about a marker: set the given option to {@code
   * remove}, or to {@code keep} if records with the marker were already sent. Removing the marker
   * would change the messages of those records.
   */
  static String advice(String option) {
    return "; add " + option + " remove, or " + option + " keep if such records were sent before";
  }
}
