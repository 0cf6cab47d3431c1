package dev.lanekeeper.core.config;

import dev.lanekeeper.common.settings.ConnectionAdvice;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.Spelling;
import java.util.List;
import java.util.stream.Stream;

/**
 * The advice in the errors of messages that names a setting. Rows keep an error as plain text, so
 * each wording is a stored format. Only a complete wording is recognized when an error is shown, so
 * an option in a handler's own error stays as it is.
 */
public enum StoredAdvice {
  FIRST_SEQUENCE(". If sequences start at 0, use %s 0", CoreSettings.FIRST_SEQUENCE),
  SESSION_LIMITS(
      "its handler may exceed %s, %s or the server's packet size",
      ConnectionSettings.IDLE_IN_TRANSACTION_TIMEOUT, ConnectionSettings.STATEMENT_TIMEOUT),
  OPERATOR_DECIDES("%s park leaves the decision to an operator", CoreSettings.ON_UNKNOWN_EFFECT),
  SEVERAL_COUNTERS("If several counters share a group, use %s none", CoreSettings.SEQUENCE_RULE),
  HANDLER_TIMEOUT("the handler did not return within %s", CoreSettings.HANDLER_TIMEOUT),
  TRANSACTION_ENDED(
      "the database ended the transaction while the handler was running; see %s",
      ConnectionSettings.IDLE_IN_TRANSACTION_TIMEOUT),
  NO_GROUP("sent without a message group (see %s)", CoreSettings.GROUP_KEY),
  GROUP_FULL("redrive it, or raise %s", CoreSettings.MAX_HELD),
  BODY_TOO_LARGE(
      "its body is larger than %s allows, so it is stored compressed. To apply it, raise that limit"
          + " and the heap, and redrive it",
      CoreSettings.MAX_BODY_MIB),
  GROUP_DEFERRED_LIMIT("the group has reached %s", CoreSettings.MAX_DEFERRED),
  TOTAL_DEFERRED_LIMIT(
      "the consumer group has reached the total limit; see %s", CoreSettings.MAX_DEFERRED),
  SEARCH_PATH(
      "if the handler changes search_path, name the schema of Lanekeeper's tables with %s",
      ConnectionSettings.SCHEMA),
  DEDUP_KEY_CHANGED(". If %s was changed, change it back", CoreSettings.DEDUP_KEY),
  CONFLICT(
      ". Either these are two events, and %s must name fields that are unique for "
          + "each. Or the producer changes an event when it sends it again: only then set "
          + "%s id, which drops every message with a known key",
      CoreSettings.DEDUP_KEY, CoreSettings.DEDUP_COMPARE);

  /** The words around the names of key rules, whose values vary, in the errors of the decoder. */
  private static final List<Phrase> KEY_RULES =
      List.of(
          Phrase.format(", which %s ", CoreSettings.DEDUP_KEY),
          Phrase.format(", which %s ", CoreSettings.GROUP_KEY),
          Phrase.format(", which %s ", CoreSettings.SEQUENCE_KEY),
          Phrase.format(", which %s ", CoreSettings.TYPE_KEY),
          Phrase.format("the value of %s ", CoreSettings.GROUP_KEY),
          Phrase.format(" of %s ", CoreSettings.SEQUENCE_KEY),
          Phrase.format("can be read with %s ", CoreSettings.DEDUP_KEY),
          Phrase.format("message-id %s ", CoreSettings.IGNORE_TYPES),
          Phrase.format(" %s json:/type (", CoreSettings.TYPE_KEY),
          Phrase.format("message-id %s key %s ", CoreSettings.GROUP_KEY, CoreSettings.SEQUENCE_KEY),
          Phrase.format(" %s rising (", CoreSettings.SEQUENCE_RULE));

  private final Phrase phrase;

  StoredAdvice(String template, Object... settings) {
    this.phrase = Phrase.format(template, settings);
  }

  /** Returns a stored error for one front end. */
  public static String render(String error, Spelling spelling) {
    return ConnectionAdvice.restore(error)
        .restore(Stream.of(values()).map(advice -> advice.phrase).toList())
        .restore(KEY_RULES)
        .render(spelling);
  }

  @Override
  public String toString() {
    return phrase.toString();
  }
}
