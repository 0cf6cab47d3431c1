package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.Money;
import dev.lanekeeper.ledger.Notes;
import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Notices a CSV file that seems to be cut inside its last number: it has no line end, and that
 * number has fewer decimals than all others in its column. Amounts of ledgers are compared within
 * their currency. Not thread-safe.
 */
final class CutDetector {
  private static final Pattern NUMBER = Pattern.compile("[ `]*+[-+−]?\\d[\\d.,]*+");

  private final Map<String, Integer> minDecimalsByCurrency = new HashMap<>();
  private @Nullable ShortNumber last;

  private record ShortNumber(Position position, String text) {}

  /** Examines the next row, and the result of its parsing. */
  void add(CsvRow row, ParsedRecord parsed) {
    last = null;
    if (!(parsed instanceof ParsedRecord.Valid valid)) {
      return;
    }
    String value = row.get(row.size() - 1);
    if (NUMBER.matcher(value).matches()) {
      String currency =
          valid.record() instanceof LedgerRecord ledger
              ? ledger.money().map(Money::currency).orElse("")
              : "";
      int separator = Math.max(value.lastIndexOf('.'), value.lastIndexOf(','));
      int decimals = separator < 0 ? 0 : value.length() - separator - 1;
      if (decimals < minDecimalsByCurrency.getOrDefault(currency, 0)) {
        last = new ShortNumber(valid.position(), value);
      }
      minDecimalsByCurrency.merge(currency, decimals, Math::min);
    }
  }

  /** Warns if the file, which ends with this character, seems to be cut. */
  void finish(char lastCharacter, Notes notes) {
    ShortNumber number = last;
    if (number != null && number.text().endsWith(String.valueOf(lastCharacter))) {
      notes.addWarning(
          number.position(),
          "cut " + number.position(),
          () ->
              "the file may be cut: it ends without a line end, and '"
                  + number.text()
                  + "' has fewer decimals than the numbers above it; compare the file with its original");
    }
  }
}
