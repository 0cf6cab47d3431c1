package com.example.service;

import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.spring.annotation.ConsumeMode;
import org.apache.rocketmq.spring.annotation.RocketMQMessageListener;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.apache.rocketmq.spring.core.RocketMQPushConsumerLifecycleListener;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The two listeners that the benchmark compares (Lanekeeper's and rocketmq-spring's), and the bean
 * that both call.
 */
final class BenchmarkListeners {
  private BenchmarkListeners() {}

  @Profile("lanekeeper")
  @LaneListener(
      topic = "${topic}",
      consumerGroup = "${topic}",
      groupKey = "json:/customer",
      dedupKey = "json:/eventId")
  record WithLanekeeper(Work work) {
    @LaneHandler
    void on(Step step) {
      work.apply(step);
    }
  }

  @Component
  @Profile("orderly")
  @RocketMQMessageListener(
      topic = "${topic}",
      consumerGroup = "${topic}",
      consumeMode = ConsumeMode.ORDERLY,
      consumeThreadNumber = 16,
      consumeThreadMax = 16)
  record WithOrderedListener(Work work)
      implements RocketMQListener<Step>, RocketMQPushConsumerLifecycleListener {
    @Override
    public void onMessage(Step step) {
      work.apply(step);
    }

    @Override
    public void prepareStart(DefaultMQPushConsumer consumer) {
      consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    }
  }

  @Service
  @Profile({"lanekeeper", "orderly"})
  static class Work {
    private final StepMapper mapper;
    private final Benchmark benchmark;

    Work(StepMapper mapper, Benchmark benchmark) {
      this.mapper = mapper;
      this.benchmark = benchmark;
    }

    @Transactional
    void apply(Step step) {
      mapper.insert("mybatis", step, TestService.PID);
      benchmark.delayIfSlow(step);
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void afterCommit() {
              benchmark.recordCommit(step);
            }
          });
    }
  }
}
