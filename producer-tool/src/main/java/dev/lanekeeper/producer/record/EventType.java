package dev.lanekeeper.producer.record;

/**
 * Validates an event type, which is also the message's tag. Surrounding white space is refused,
 * because no handler would know such a type.
 */
final class EventType {
  private static final int MOST_BYTES = 120;

  private EventType() {}

  static String parse(String field, String text) throws FieldException {
    String type = Identifier.parse(field, text, MOST_BYTES);
    if (!type.strip().equals(type)) {
      throw new FieldException(
          field
              + " "
              + Quoted.of(type)
              + ": white space around it; write "
              + Quoted.of(type.strip()));
    }
    if (type.indexOf('|') >= 0) {
      throw new FieldException(
          field
              + " "
              + Quoted.of(type)
              + ": with |, which separates tags; write another character");
    }
    return type;
  }
}
