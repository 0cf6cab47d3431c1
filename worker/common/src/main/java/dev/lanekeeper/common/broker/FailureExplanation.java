package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.ConnectionAdvice;
import dev.lanekeeper.common.settings.HostNames;
import dev.lanekeeper.common.settings.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes a failure of a RocketMQ client in one line, with its remedy.
 *
 * @param start the client's connection settings, topic and group
 */
record FailureExplanation(ClientStart start) {
  private static final Pattern ADDRESS =
      Pattern.compile("(?:connect to|request to|channel|addr\\w*)\\W+([\\w.-]+:\\d+)");

  ProgramException of(Throwable failure) {
    Optional<Throwable> mismatch = ClientFailure.linkageError(failure);
    if (mismatch.isPresent()) {
      return configuration(
          "RocketMQ's client does not fit the libraries on the class path ("
              + mismatch.get()
              + "); check their versions with mvn dependency:tree",
          failure);
    }
    Optional<ClassifiedException> classified =
        ClassifiedException.in(failure)
            .filter(known -> known.kind() != ClientFailure.TOPIC_NOT_FOUND)
            .filter(known -> known.kind() != ClientFailure.INVALID_HOST);
    if (classified.isPresent()) {
      return new ProgramException(
          classified.get().kind().isTransient()
              ? ErrorCategory.UNAVAILABLE
              : ErrorCategory.CONFIGURATION,
          ConnectionAdvice.restore(classified.get().phrase()),
          failure);
    }
    return switch (ClientFailure.of(failure)) {
      case TOPIC_NOT_FOUND ->
          new ProgramException(
              ErrorCategory.UNAVAILABLE,
              String.format(
                  Locale.ROOT,
                  "topic '%s' does not exist at %s, or no broker that has it is running; start its"
                      + " broker, or create the topic if it never existed: %s",
                  start.topic(),
                  start.endpoints(),
                  Mqadmin.createTopic(start.topic())),
              failure);
      case NO_QUEUE ->
          new ProgramException(
              ErrorCategory.UNAVAILABLE,
              String.format(
                  Locale.ROOT,
                  "topic '%s' has no queue to %s at the moment, as during a failover; if this"
                      + " lasts, check that a master is running, and open the topic: %s",
                  start.topic(),
                  start.consumerGroup().isPresent() ? "read" : "write",
                  Mqadmin.makeReadWrite(start.topic())),
              failure);
      case TOPIC_TYPE_MISMATCH ->
          configuration(
              String.format(
                  Locale.ROOT,
                  "topic '%s' does not take FIFO messages. Changing its type would lock out its other"
                      + " producers. A relay without a proxy can send to it; see"
                      + " worker/docs/outbox.md#normal-topics. Otherwise send to a new topic: %s",
                  start.topic(),
                  Mqadmin.createTopic("NEW_TOPIC")),
              failure);
      case CONSUMER_GROUP_NOT_FOUND, STREAM_COMPLETED -> consumerGroupMissing(failure);
      case TLS_MISMATCH ->
          configuration(
              start.tls()
                  ? "TLS is on, but " + start.endpoints() + ConnectionAdvice.TLS_UNSUPPORTED
                  : "TLS is off, but " + start.endpoints() + ConnectionAdvice.TLS_REQUIRED,
              failure);
      case UNTRUSTED ->
          configuration(
              "the certificate of "
                  + start.endpoints()
                  + " is not trusted ("
                  + reason(failure)
                  + ConnectionAdvice.CHECK_AUTHORITY,
              failure);
      case UNAUTHORIZED -> unauthorized(failure);
      case REFUSED -> configuration("RocketMQ refuses: " + reason(failure), failure);
      case INVALID_HOST -> configuration(reason(failure) + "; " + HostNames.REMEDY, failure);
      case UNKNOWN_HOST -> unavailable("the host is unknown", failure);
      case UNREACHABLE, UNREACHABLE_ROUTE -> unavailable(reason(failure), failure);
      case TIMED_OUT ->
          isProxyResponse(failure)
              ? brokerFailed(failure)
              : unavailable("no answer in time", failure);
      case OVERLOADED -> unavailable("it is overloaded", failure);
      case BROKER_ERROR, NOT_DURABLE -> brokerFailed(failure);
      case UNKNOWN -> unavailable("the client failed: " + reason(failure), failure);
    };
  }

  /** After a client has connected, a timeout can be caused by the proxy, a broker or a replica. */
  ProgramException ofSend(Throwable failure) {
    if (ClientFailure.of(failure) != ClientFailure.TIMED_OUT) {
      return of(failure);
    }
    // Only the classic client, which uses no proxy, reports classified timeouts.
    String orProxy =
        ClassifiedException.in(failure).isPresent()
            ? ""
            : ", or the proxy " + start.endpoints() + ",";
    return new ProgramException(
        ErrorCategory.UNAVAILABLE,
        String.format(
            Locale.ROOT,
            "a broker of topic '%s'%s does not answer in time. A broker whose replica is down"
                + " stores the message, but answers too late; check the brokers and their"
                + " replicas: %s",
            start.topic(),
            orProxy,
            Mqadmin.listClusters()),
        failure);
  }

  private static boolean isProxyResponse(Throwable failure) {
    return ClientFailure.parts(failure).stream()
        .anyMatch(part -> ClientFailure.responseCode(part).isPresent());
  }

  /**
   * Returns the error for a failed broker. The broker's address is parsed from the RocketMQ proxy's
   * error message, which is the only place where it appears.
   */
  private ProgramException brokerFailed(Throwable failure) {
    String reason = reason(failure);
    Matcher address = ADDRESS.matcher(reason);
    return new ProgramException(
        ErrorCategory.UNAVAILABLE,
        String.format(
            Locale.ROOT,
            "%s behind the proxy %s failed (%s); check the brokers: %s",
            address.find() ? "the broker at " + address.group(1) : "a broker",
            start.endpoints(),
            reason,
            Mqadmin.listClusters()),
        failure);
  }

  private ProgramException unauthorized(Throwable failure) {
    if (!start.hasCredentials()) {
      return configuration(
          start.endpoints().toString() + ConnectionAdvice.SET_CREDENTIALS, failure);
    }
    return configuration(
        String.format(
            Locale.ROOT,
            "%s refuses these credentials; %s the user's rights on topic '%s'%s",
            start.endpoints(),
            ConnectionAdvice.CHECK_CREDENTIALS,
            start.topic(),
            start.consumerGroup().map(group -> " and consumer group '" + group + "'").orElse("")),
        failure);
  }

  private ProgramException consumerGroupMissing(Throwable failure) {
    if (start.consumerGroup().isEmpty()) {
      return unavailable("the proxy closed the stream", failure);
    }
    String group = start.consumerGroup().get();
    return configuration(
        String.format(
            Locale.ROOT,
            "consumer group '%s' probably does not exist at %s, so the proxy refuses its settings;"
                + " create it, orderly: %s",
            group,
            start.endpoints(),
            Mqadmin.newGroup(group, start.topic())),
        failure);
  }

  private ProgramException unavailable(String reason, Throwable failure) {
    return new ProgramException(
        ErrorCategory.UNAVAILABLE,
        Phrase.format(
            "no RocketMQ proxy at %s (%s); %s",
            start.endpoints(), reason, ConnectionAdvice.CHECK_PROXY.phrase()),
        failure);
  }

  private static ProgramException configuration(String message, Throwable failure) {
    return new ProgramException(
        ErrorCategory.CONFIGURATION, ConnectionAdvice.restore(message), failure);
  }

  /** Returns the first line of the innermost message, which is closest to the cause. */
  private static String reason(Throwable failure) {
    List<Throwable> parts = ClientFailure.parts(failure);
    for (int i = parts.size() - 1; i >= 0; i--) {
      String message = parts.get(i).getMessage();
      if (message != null && !message.isBlank()) {
        return ClientFailure.withoutSystemCall(message.lines().findFirst().orElse(message).strip());
      }
    }
    return failure.getClass().getSimpleName();
  }
}
