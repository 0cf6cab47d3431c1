package dev.lanekeeper.producer.record;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Which fields of generic data, which is any but a ledger's, say what a message needs. Immutable.
 *
 * @param id the field with what tells the record from all others
 * @param numbered whether messages carry a sequence
 * @param sequence the field with the record's place in its group; where there is none, file order
 *     tells
 * @param type the CloudEvents type of all records; with a type field, only a part of their source
 * @param typeField the field with each record's own type
 */
public record FieldMapping(
    KeyFields group,
    KeyFields id,
    boolean numbered,
    Optional<String> sequence,
    Optional<String> type,
    Optional<String> typeField) {

  private static final String SOURCE = "/records";

  /** Records of one type, each with a sequence. */
  public static FieldMapping of(String group, String id, Optional<String> sequence, String type) {
    return new FieldMapping(
        new KeyFields(group),
        new KeyFields(id),
        true,
        sequence,
        Optional.of(type),
        Optional.empty());
  }

  /**
   * All names, which a record must have.
   *
   * @param exists whether there is a field with a name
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
   * Reads a record, or says everything that is wrong with these fields.
   *
   * @param body what is sent of it
   */
  public ParsedRecord parse(
      Position position, ObjectNode record, byte[] body, ValueRules rules, Notes notes) {
    GenericFieldReader fields = new GenericFieldReader(position, record, rules, notes);
    String messageGroup = group.parseGroup(fields);
    String identity = id.parseId(fields);
    OptionalLong place = place(fields);
    String itsType = type(fields);
    if (messageGroup == null
        || identity == null
        || itsType == null
        || !fields.problems().isEmpty()) {
      return new ParsedRecord.Invalid(position, fields.problems(), identity(messageGroup));
    }
    return new ParsedRecord.Valid(
        position,
        new GenericRecord(messageGroup, source(), identity, place, numbered, itsType, body));
  }

  private OptionalLong place(GenericFieldReader fields) {
    if (sequence.isEmpty()) {
      return OptionalLong.empty();
    }
    Long place = fields.sequence(sequence.get());
    return place == null ? OptionalLong.empty() : OptionalLong.of(place);
  }

  private @Nullable String type(GenericFieldReader fields) {
    return typeField.isEmpty() ? type.orElseThrow() : fields.type(typeField.get());
  }

  /** Without a record's own type: a record whose type was corrected is still the same one. */
  private String source() {
    return type.map(name -> SOURCE + "/" + name).orElse(SOURCE);
  }

  private Optional<RecordIdentity> identity(@Nullable String messageGroup) {
    // Sequences rise, so the position says enough.
    return Optional.ofNullable(messageGroup)
        .map(name -> new RecordIdentity(name, sequence.isPresent(), OptionalLong.empty()));
  }
}
