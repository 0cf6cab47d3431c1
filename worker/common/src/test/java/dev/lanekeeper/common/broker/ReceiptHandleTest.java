package dev.lanekeeper.common.broker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReceiptHandleTest {
  @Test
  void orderedDeliveryHasItsOwnOffsetAndNotThatOfItsBatch() {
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
}
