package dev.lanekeeper.ledger;

/**
 * Validates an event type, which is also the message's tag. Surrounding white space is refused,
 * because no handler would know such a type.
 */
final class EventType {
  private static final int MAX_BYTES = 120;

  private EventType() {}

  static String parse(String field, String text) throws FieldException {
    String type = Identifier.parse(field, text, MAX_BYTES);
    if (!type.strip().equals(type)) {
      throw new FieldException(
          field
              + " "
              + ValueQuoter.quote(type)
              + ": white space around it; write "
              + ValueQuoter.quote(type.strip()));
    }
    if (type.indexOf('|') >= 0) {
      throw new FieldException(
          field
              + " "
              + ValueQuoter.quote(type)
              + ": with |, which separates tags; write another character");
    }
    return type;
  }
}
