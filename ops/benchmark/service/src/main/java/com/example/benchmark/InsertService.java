package com.example.benchmark;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The benchmark's Spring service. It inserts one row for each message, like the other contenders.
 */
@SpringBootApplication(proxyBeanMethods = false)
public class InsertService {

  public static void main(String[] arguments) {
    SpringApplication.run(InsertService.class, arguments);
  }

  @Profile("default")
  @LaneListener(topic = "${topic}", consumerGroup = "${topic}", dedupKey = "key")
  record Inserts(JdbcTemplate jdbc) {

    @LaneHandler
    void insert(Message message) {
      jdbc.update(
          "insert into done (message_group, number) values (?, ?)",
          message.messageGroup(),
          Integer.parseInt(new String(message.body(), 0, 10, US_ASCII)));
    }
  }

  /** Calls a slow service before the insert, outside any transaction. */
  @Profile("calling")
  @LaneListener(topic = "${topic}", consumerGroup = "${topic}", transactional = false)
  record Calls(JdbcTemplate jdbc) {
    @LaneHandler
    void call(Message message) throws InterruptedException {
      TimeUnit.MILLISECONDS.sleep(200);
      new Inserts(jdbc).insert(message);
    }
  }
}
