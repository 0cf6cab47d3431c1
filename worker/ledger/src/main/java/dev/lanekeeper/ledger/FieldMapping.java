package dev.lanekeeper.ledger;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maps the fields of generic data, which is any data but a ledger, to message attributes.
 * Immutable.
 *
 * @param id the fields that identify a record
 * @param numbered whether messages carry a sequence
 * @param sequence the field with the sequence number; empty to number records in file order
 * @param type the CloudEvents type of all records; if {@code typeField} is set, it is used only to
 *     build their CloudEvents source
 * @param typeField the field with each record's own type
 */
public record FieldMapping(
    GroupSource group,
    KeyFields id,
    boolean numbered,
    Optional<String> sequence,
    Optional<String> type,
    Optional<String> typeField) {

  private static final String SOURCE = "/records";

  /** Returns whether a CloudEvents source is one of generic data. */
  public static boolean isSource(String source) {
    return source.startsWith(SOURCE);
  }

  /**
   * Returns the names of all required fields.
   *
   * @param exists tests whether the data has a field with a given name
   */
  public List<String> names(Predicate<String> exists) {
    return Stream.of(
            group.names(exists).stream(),
            id.names(exists).stream(),
            sequence.stream(),
            typeField.stream())
        .flatMap(names -> names)
        .toList();
  }

  /**
   * Returns a valid record, or an invalid one with all problems of the mapped fields.
   *
   * @param body the message body
   */
  public ParsedRecord parse(
      Position position, ObjectNode record, byte[] body, ValueRules rules, Notes notes) {
    GenericFieldReader fields = new GenericFieldReader(position, record, rules, notes);
    String messageGroup = group.parseGroup(fields);
    String identity = id.parseId(fields);
    OptionalLong sequenceNumber = parseSequence(fields);
    String recordType = type(fields);
    if (messageGroup == null
        || identity == null
        || recordType == null
        || !fields.problems().isEmpty()) {
      return new ParsedRecord.Invalid(position, fields.problems(), identity(messageGroup));
    }
    return new ParsedRecord.Valid(
        position,
        new GenericRecord(
            messageGroup, source(), identity, sequenceNumber, numbered, recordType, body));
  }

  private OptionalLong parseSequence(GenericFieldReader fields) {
    if (sequence.isEmpty()) {
      return OptionalLong.empty();
    }
    Long sequenceNumber = fields.sequence(sequence.get());
    return sequenceNumber == null ? OptionalLong.empty() : OptionalLong.of(sequenceNumber);
  }

  private @Nullable String type(GenericFieldReader fields) {
    return typeField.isEmpty() ? type.orElseThrow() : fields.type(typeField.get());
  }

  /**
   * Returns the CloudEvents source, which is part of the dedup key. The source does not depend on
   * the type field, so correcting a record's type does not change its dedup key.
   */
  private String source() {
    return type.map(name -> SOURCE + "/" + name).orElse(SOURCE);
  }

  private Optional<RecordIdentity> identity(@Nullable String messageGroup) {
    // An invalid record keeps its message group, so that the group's later records can be skipped.
    // Its sequence number is not needed for that: generic data must be in sequence order, so the
    // position in the file suffices.
    return Optional.ofNullable(messageGroup)
        .map(name -> new RecordIdentity(name, sequence.isPresent(), OptionalLong.empty()));
  }
}
