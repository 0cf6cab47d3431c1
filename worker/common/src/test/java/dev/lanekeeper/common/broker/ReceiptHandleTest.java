package dev.lanekeeper.common.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReceiptHandleTest {
  private static final int ROUNDS = 2_000;

  private final Random random = new Random(1);

  @Test
  void orderedDeliveryHasItsOwnOffsetAndNotThatOfItsShipment() {
    assertThat(ReceiptHandle.parse("40 1798165917000 30000 999 0 broker-a 3 42 81920"))
        .contains(new ReceiptHandle("broker-a", 3, 42, true, false));
  }

  @Test
  void anyOtherReviveQueueMeansUnordered() {
    assertThat(ReceiptHandle.parse("40 1798165917000 30000 5 0 broker-a 3 42"))
        .contains(new ReceiptHandle("broker-a", 3, 42, false, false));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void bothVersionsOfTheRetryTopicAreRecognized(int topicType) {
    assertThat(ReceiptHandle.parse("0 1798165917000 30000 5 " + topicType + " broker-a 0 7 1"))
        .contains(new ReceiptHandle("broker-a", 0, 7, false, true));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "b3BhcXVl", "0 1 2 999 0 broker-a 3", "a b c d e f g h"})
  void otherFormatsAreUnknown(String text) {
    assertThat(ReceiptHandle.parse(text)).isEmpty();
  }

  @Test
  void everyFieldOfARandomHandleIsReadBack() {
    for (int i = 0; i < ROUNDS; i++) {
      ReceiptHandle handle = randomHandle();

      assertThat(ReceiptHandle.parse(text(handle))).contains(handle);
    }
  }

  /** A wrong queue or offset is worse than none, because checkpoints are made from them. */
  @Test
  void handleWithALetterInANumberIsUnknownOrStillRight() {
    for (int i = 0; i < ROUNDS; i++) {
      ReceiptHandle handle = randomHandle();
      String[] fields = text(handle).split(" ");
      fields[List.of(0, 1, 2, 3, 4, 6, 7, 8).get(random.nextInt(8))] += "x";

      assertThat(ReceiptHandle.parse(String.join(" ", fields)).orElse(handle)).isEqualTo(handle);
    }
  }

  private ReceiptHandle randomHandle() {
    return new ReceiptHandle(
        "broker-" + random.nextInt(100),
        random.nextInt(1024),
        random.nextLong(Long.MAX_VALUE) >> random.nextInt(63),
        random.nextBoolean(),
        random.nextBoolean());
  }

  private String text(ReceiptHandle handle) {
    return Stream.of(
            random.nextInt(1000),
            1798165917000L,
            30000,
            handle.ordered() ? 999 : random.nextInt(8),
            handle.fromRetryTopic() ? random.nextInt(1, 3) : 0,
            handle.brokerName(),
            handle.queueId(),
            handle.queueOffset(),
            random.nextLong(Long.MAX_VALUE))
        .map(Object::toString)
        .collect(Collectors.joining(" "));
  }
}
