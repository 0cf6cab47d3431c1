package dev.lanekeeper.pull;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.Tls;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.Test;

class ResponseWatchTest {

  private final AtomicLong now = new AtomicLong();
  private final ResponseWatch watch =
      new ResponseWatch(
          new RequestSigner(
              new NameServers(Endpoints.parseHosts("127.0.0.1:1"), Optional.empty(), Tls.OFF, "")),
          Duration.ofSeconds(3),
          now::get);

  @Test
  void emptyPullIsNoProblem() {
    pass(20);
    respond(RequestCode.PULL_MESSAGE, ResponseCode.PULL_NOT_FOUND);

    assertThat(watch.problem()).isEmpty();
  }

  @Test
  void silentBrokersAreAProblemAlthoughTheNameServerAnswers() {
    pass(20);
    respond(RequestCode.GET_ROUTEINFO_BY_TOPIC, ResponseCode.SUCCESS);

    assertThat(watch.problem()).contains("no broker has answered for 20 s");
  }

  @Test
  void refusalOutlastsAHeartbeatButEndsUnlessItIsRepeated() {
    respond(RequestCode.PULL_MESSAGE, ResponseCode.NO_PERMISSION);
    pass(3);
    respond(RequestCode.HEART_BEAT, ResponseCode.SUCCESS);
    assertThat(watch.problem()).contains("the broker at a:10911 refuses with code 16: remark");

    pass(2);
    assertThat(watch.problem()).isEmpty();
  }

  @Test
  void groupWithoutConsumersIsAProblemOnlyIfHeartbeatsDoNotChangeThat() {
    respond(RequestCode.GET_CONSUMER_LIST_BY_GROUP, ResponseCode.SYSTEM_ERROR);
    assertThat(watch.problem()).isEmpty();

    pass(13);
    respond(RequestCode.GET_CONSUMER_LIST_BY_GROUP, ResponseCode.SYSTEM_ERROR);
    assertThat(watch.problem()).isPresent();
  }

  private void pass(int seconds) {
    now.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  private void respond(int request, int response) {
    watch.doAfterResponse(
        "a:10911",
        RemotingCommand.createRequestCommand(request, null),
        RemotingCommand.createResponseCommand(response, "remark"));
  }
}
