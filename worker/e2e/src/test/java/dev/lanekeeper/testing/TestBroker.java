package dev.lanekeeper.testing;

import org.junit.jupiter.api.Assumptions;

/** The RocketMQ that integration tests run against. Each test makes its own topic and groups. */
public interface TestBroker extends AutoCloseable {

  /** Returns the address of the proxy. */
  String endpoints();

  /** Returns the address of the NameServer, or aborts the test if it cannot be reached. */
  default String nameServer() {
    return Assumptions.abort("this broker's NameServer cannot be reached");
  }

  /** Creates a FIFO topic. */
  void createTopic(String name, int queues);

  /** Creates a topic of type NORMAL, which a FIFO producer may not use. */
  void createNormalTopic(String name);

  /** Changes the number of queues of a topic that is in use. */
  void changeQueues(String topic, int queues);

  /** Creates a consumer group. FIFO delivery needs an orderly one. */
  void createGroup(String name, boolean orderly);

  /** Creates an orderly consumer group with the given redelivery limit. */
  void createGroup(String name, int retryMaxTimes);

  @Override
  void close();
}
