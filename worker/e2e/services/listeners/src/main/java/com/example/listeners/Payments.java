package com.example.listeners;

import dev.lanekeeper.spring.LaneListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Profile;

/** One listener in the set-ups of public services. */
@Configuration(proxyBeanMethods = false)
class Payments {
  @Bean("paymentListener")
  @Profile("step-one")
  @LaneListener(
      topic = "${topic}",
      consumerGroup = "${topic}",
      transactional = false,
      groupKey = "${group-key:}",
      dataSource = "${pool:}")
  Listener stepOne() {
    return new Listener();
  }

  @Bean("paymentListener")
  @Profile("step-two")
  @LaneListener(
      topic = "${topic}",
      consumerGroup = "${topic}",
      groupKey = "${group-key:}",
      dedupKey = "message-id")
  Listener stepTwo() {
    return new Listener();
  }

  @Bean
  @Primary
  @Profile("sharded")
  DataSource shards(@Value("${shards}") String file) {
    return DataSourceBuilder.create()
        .driverClassName("org.apache.shardingsphere.driver.ShardingSphereDriver")
        .url("jdbc:shardingsphere:absolutepath:" + file)
        .build();
  }

  @Bean
  @Profile("sharded")
  DataSource plain(@Value("${plain-url}") String url) {
    return DataSourceBuilder.create().url(url).build();
  }

  /** Refuses broken customers. With a gate, it commits only when that file exists. */
  static class Listener extends Shapes.Shape implements RocketMQListener<Purchase> {
    @Value("${gate:}")
    private String gate;

    @Override
    public void onMessage(Purchase purchase) {
      if (purchase.customer().equals("broken")) {
        throw new IllegalStateException("this payment always fails");
      }
      if (!gate.isEmpty()) {
        records.add("started", purchase, "");
        while (!Files.exists(Path.of(gate))) {
          LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
      }
      records.add("paid", purchase.customer(), Integer.toString(purchase.number()));
    }
  }
}
