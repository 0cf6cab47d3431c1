package dev.lanekeeper.pull;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Detects that the brokers refuse a consumer's requests, or do not answer them. The classic client
 * repeats such requests forever, and reports them only in its own log. Thread-safe.
 */
final class ResponseWatch implements RPCHook {

  /** How often the client sends a heartbeat, so that a broker without messages responds too. */
  static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(3);

  /** How long a refusal counts. The client repeats a refused request after at most 3 s. */
  private static final Duration REFUSAL_TIME = Duration.ofSeconds(4);

  private static final Set<Integer> CONSUMER_REQUESTS =
      Set.of(
          RequestCode.HEART_BEAT,
          RequestCode.GET_CONSUMER_LIST_BY_GROUP,
          RequestCode.LOCK_BATCH_MQ,
          RequestCode.QUERY_CONSUMER_OFFSET,
          RequestCode.UPDATE_CONSUMER_OFFSET,
          RequestCode.PULL_MESSAGE);

  private static final Set<Integer> NORMAL_RESPONSES =
      Set.of(
          ResponseCode.SUCCESS,
          ResponseCode.QUERY_NOT_FOUND,
          ResponseCode.PULL_NOT_FOUND,
          ResponseCode.PULL_RETRY_IMMEDIATELY,
          ResponseCode.PULL_OFFSET_MOVED,
          ResponseCode.FLOW_CONTROL);

  private final RPCHook signer;
  private final Duration maxSilence;
  private final LongSupplier nanoTime;
  private long answeredAt;
  private long refusedAt;
  private OptionalLong unlistedSince = OptionalLong.empty();
  private Optional<String> refusal = Optional.empty();

  ResponseWatch(RPCHook signer, Duration requestTimeout, LongSupplier nanoTime) {
    this.signer = signer;
    this.maxSilence = HEARTBEAT_INTERVAL.plus(requestTimeout).multipliedBy(2);
    this.nanoTime = nanoTime;
    this.answeredAt = nanoTime.getAsLong();
  }

  @Override
  public void doBeforeRequest(String address, RemotingCommand request) {
    signer.doBeforeRequest(address, request);
  }

  @Override
  public synchronized void doAfterResponse(
      String address, RemotingCommand request, RemotingCommand response) {
    if (CONSUMER_REQUESTS.contains(request.getCode())) {
      answeredAt = nanoTime.getAsLong();
      if (!isJoining(request, response) && !NORMAL_RESPONSES.contains(response.getCode())) {
        refusedAt = answeredAt;
        refusal =
            Optional.of(
                "the broker at "
                    + address
                    + " refuses with code "
                    + response.getCode()
                    + ": "
                    + response.getRemark());
      }
    }
  }

  /**
   * Returns whether the response only shows that a heartbeat has yet to register this client. Until
   * then, a broker answers "no consumer for this group".
   */
  private boolean isJoining(RemotingCommand request, RemotingCommand response) {
    if (request.getCode() != RequestCode.GET_CONSUMER_LIST_BY_GROUP) {
      return false;
    }
    if (response.getCode() != ResponseCode.SYSTEM_ERROR) {
      unlistedSince = OptionalLong.empty();
      return false;
    }
    unlistedSince = OptionalLong.of(unlistedSince.orElse(answeredAt));
    return answeredAt - unlistedSince.getAsLong() <= maxSilence.toNanos();
  }

  /** Returns the current problem with the brokers, if there is one. */
  synchronized Optional<String> problem() {
    long now = nanoTime.getAsLong();
    return now - answeredAt > maxSilence.toNanos()
        ? Optional.of(
            "no broker has answered for " + Duration.ofNanos(now - answeredAt).toSeconds() + " s")
        : refusal.filter(_ -> now - refusedAt < REFUSAL_TIME.toNanos());
  }
}
