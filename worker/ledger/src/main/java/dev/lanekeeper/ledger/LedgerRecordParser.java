package dev.lanekeeper.ledger;

import dev.lanekeeper.api.ledger.LedgerOperation;
import dev.lanekeeper.common.settings.Suggestion;
import dev.lanekeeper.ledger.LedgerFieldReader.FallbackRule;
import dev.lanekeeper.ledger.RawValue.Kind;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Parses the raw values of one file into ledger records, and reports all their problems. Not
 * thread-safe.
 */
public final class LedgerRecordParser {
  /** The order id is the message group, which RocketMQ limits to 63 bytes. */
  static final int MAX_ORDER_ID_BYTES = 63;

  static final int MAX_TXN_ID_BYTES = 255;

  /**
   * Thrown by an id's {@link FieldRule} if the id is a spreadsheet formula, or has surrounding
   * spaces that must be removed. The id is then parsed by its {@link FallbackRule}, and the user
   * gets a note about it.
   */
  @SuppressWarnings("StaticAssignmentOfThrowable")
  private static final FieldException USE_FALLBACK = new FieldException("a formula");

  private final ValueRules rules;
  private final Supplier<List<NumberFormat>> numberFormats;
  private final Notes notes;
  private final ExportSpellings exportSpellings;
  private OffsetDateTime previousTime = OffsetDateTime.MIN;

  /**
   * Creates a parser for one file.
   *
   * @param numberFormats finds the other number formats in which all amounts of the file are valid,
   *     so that an error can suggest them
   * @param notes collects notes about input in a nonstandard notation
   */
  public LedgerRecordParser(
      ValueRules rules, Supplier<List<NumberFormat>> numberFormats, Notes notes) {
    this.rules = rules;
    this.numberFormats = numberFormats;
    this.notes = notes;
    this.exportSpellings = new ExportSpellings(rules, notes);
  }

  /**
   * Parses a record.
   *
   * @param rawValues the values of the fields that are present
   */
  public ParsedRecord parse(Position position, Map<Field, RawValue> rawValues) {
    Map<Field, RawValue> values = exportSpellings.normalize(position, rawValues);
    LedgerFieldReader fields = new LedgerFieldReader(position, values, notes);
    LedgerOperation operation =
        fields.required(
            Field.OP,
            Kind.TEXT,
            LedgerRecordParser::operation,
            text -> LedgerOperation.ofTag(lower(text)).orElse(null));
    boolean optional = operation == LedgerOperation.DELETE;
    String orderId = identifier(fields, Field.ORDER_ID, true, MAX_ORDER_ID_BYTES);
    String transactionId = identifier(fields, Field.TXN_ID, !optional, MAX_TXN_ID_BYTES);
    Identifier.noteIfRounded(Field.ORDER_ID.label(), orderId, position, notes);
    Identifier.noteIfRounded(Field.TXN_ID.label(), transactionId, position, notes);
    FieldRule<Long> sequences = text -> SequenceNumber.parse(Field.SEQ.label(), text);
    Long sequence =
        fields.optional(
            Field.SEQ,
            Kind.NUMBER,
            sequences,
            text -> sequences.parse(WhiteSpace.strip(ExcelText.unwrap(text))));
    Money money = money(fields, values, optional && !values.containsKey(Field.AMOUNT));
    OffsetDateTime occurredAt =
        fields.optional(
            Field.OCCURRED_AT,
            Kind.TEXT,
            EventTime::parse,
            text -> rules.times().parse(text, previousTime));
    if (occurredAt != null) {
      previousTime = occurredAt;
    }
    String note = fields.optional(Field.NOTE, Kind.TEXT, LedgerRecordParser::note, _ -> null);
    Boolean last =
        fields.optional(
            Field.LAST,
            Kind.BOOLEAN,
            LedgerRecordParser::last,
            LedgerRecordParser::parseBooleanWord);
    boolean unambiguous =
        !fields.isPadded() || rules.idSpaces().isPresent() || checkIdsUnpadded(fields, values);
    if (operation == null || orderId == null || !fields.problems().isEmpty()) {
      return new ParsedRecord.Invalid(
          position,
          fields.problems(),
          Optional.ofNullable(unambiguous ? orderId : null)
              .map(id ->
                  new RecordIdentity(id, values.containsKey(Field.SEQ), toOptional(sequence))));
    }
    return new ParsedRecord.Valid(
        position,
        new LedgerRecord(
            operation,
            orderId,
            Optional.ofNullable(transactionId),
            toOptional(sequence),
            Optional.ofNullable(money),
            Optional.ofNullable(occurredAt),
            Optional.ofNullable(note),
            last != null && last));
  }

  private static OptionalLong toOptional(@Nullable Long sequence) {
    return sequence == null ? OptionalLong.empty() : OptionalLong.of(sequence);
  }

  private @Nullable String identifier(
      LedgerFieldReader fields, Field field, boolean required, int bytes) {
    boolean strips = rules.removesIdSpaces();
    FieldRule<String> rule =
        text -> {
          if (ExcelText.isFormula(text) || (strips && WhiteSpace.surrounds(text))) {
            throw USE_FALLBACK;
          }
          return Identifier.parse(field.label(), text, bytes);
        };
    FallbackRule<String> fallback =
        text -> {
          String value = ExcelText.unwrap(strips ? WhiteSpace.strip(text) : text);
          return Identifier.parse(field.label(), value, bytes);
        };
    return required
        ? fields.required(field, Kind.TEXT, rule, fallback)
        : fields.optional(field, Kind.TEXT, rule, fallback);
  }

  /**
   * Returns whether the ids have no surrounding spaces, and adds a problem otherwise. Called for
   * rows whose other values are padded with spaces. In such a row, spaces around an id could be
   * either padding or part of the id.
   */
  private static boolean checkIdsUnpadded(LedgerFieldReader fields, Map<Field, RawValue> values) {
    boolean unambiguous = true;
    for (Field field : List.of(Field.ORDER_ID, Field.TXN_ID)) {
      RawValue id = values.get(field);
      if (id != null && WhiteSpace.surrounds(id.text())) {
        unambiguous = false;
        fields
            .problems()
            .add(
                String.format(
                    Locale.ROOT,
                    "%s %s: with its spaces or %s, since other values here have spaces too; add --id-spaces keep or remove",
                    field.label(),
                    ValueQuoter.quote(id.text()),
                    ValueQuoter.quote(WhiteSpace.strip(id.text()))));
      }
    }
    return unambiguous;
  }

  private @Nullable Money money(
      LedgerFieldReader fields, Map<Field, RawValue> values, boolean optional) {
    FallbackRule<String> currencies =
        text -> {
          String upper = WhiteSpace.strip(ExcelText.unwrap(text)).toUpperCase(Locale.ROOT);
          return CurrencyCode.isKnown(upper) ? upper : null;
        };
    if (optional) {
      fields.optional(Field.CURRENCY, Kind.TEXT, CurrencyCode::parse, currencies);
      return null;
    }
    // An amount may be a JSON number or a string. Strings are allowed because some JSON tools round
    // numbers.
    RawValue rawAmount = values.get(Field.AMOUNT);
    NumberFormat numbers =
        rawAmount != null && rawAmount.kind() == Kind.NUMBER ? NumberFormat.DOT : rules.numbers();
    BigDecimal amount =
        fields.required(
            Field.AMOUNT,
            null,
            text -> Amount.parse(text, numbers),
            text -> Amount.parseLenient(text, numbers, decimals(values), numberFormats));
    String currency = fields.required(Field.CURRENCY, Kind.TEXT, CurrencyCode::parse, currencies);
    return amount == null || currency == null
        ? null
        : fields.collectProblem(() -> CurrencyCode.money(amount, currency));
  }

  private static OptionalInt decimals(Map<Field, RawValue> values) {
    RawValue currency = values.get(Field.CURRENCY);
    return currency == null
        ? OptionalInt.empty()
        : CurrencyCode.decimals(WhiteSpace.strip(currency.text()).toUpperCase(Locale.ROOT));
  }

  private static LedgerOperation operation(String text) throws FieldException {
    Optional<LedgerOperation> operation = LedgerOperation.ofTag(text);
    if (operation.isEmpty()) {
      List<String> tags =
          Arrays.stream(LedgerOperation.values()).map(LedgerOperation::tag).toList();
      throw new FieldException(
          String.format(
              Locale.ROOT,
              "op %s: unknown; write one of %s%s",
              ValueQuoter.quote(text),
              String.join(", ", new ArrayList<>(tags)),
              Suggestion.didYouMean(text, tags)));
    }
    return operation.get();
  }

  private static String note(String text) throws FieldException {
    if (text.indexOf('\0') >= 0 || ValueQuoter.hasUnpairedSurrogate(text)) {
      throw new FieldException(
          "note " + ValueQuoter.quote(text) + ": holds NUL or half a surrogate pair; leave it out");
    }
    return text;
  }

  private static Boolean last(String text) throws FieldException {
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new FieldException(
              "last "
                  + ValueQuoter.quote(text)
                  + ": write true on an order's last record, or nothing");
    };
  }

  /** Parses "yes", "no" and the localized booleans of spreadsheets. */
  private static @Nullable Boolean parseBooleanWord(String text) {
    return switch (lower(text)) {
      case "true", "yes", "wahr", "vrai", "verdadero", "vero", "verdadeiro", "waar" -> true;
      case "false", "no", "falsch", "faux", "falso", "onwaar" -> false;
      default -> null;
    };
  }

  private static String lower(String text) {
    return WhiteSpace.strip(ExcelText.unwrap(text)).toLowerCase(Locale.ROOT);
  }
}
