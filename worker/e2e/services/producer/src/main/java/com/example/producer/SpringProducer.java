package com.example.producer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * A Spring Boot application that orders its messages by sending them to fixed queues, without
 * setting message groups. Its arguments are pairs of a topic and a source. The source is {@code
 * orders}, for generated order events, or a file with recorded messages.
 */
@SpringBootApplication(proxyBeanMethods = false)
public class SpringProducer {
  private static final int ORDERS = 10;
  private static final int STEPS = 20;

  public static void main(String[] arguments) throws Exception {
    try (ConfigurableApplicationContext context = SpringApplication.run(SpringProducer.class)) {
      RocketMQTemplate template = context.getBean(RocketMQTemplate.class);
      for (int i = 0; i < arguments.length; i += 2) {
        if (arguments[i + 1].equals("orders")) {
          sendOrders(template, arguments[i]);
        } else {
          sendRecording(template, arguments[i], Path.of(arguments[i + 1]));
        }
      }
    }
  }

  /**
   * Extends the timeout for looking up a topic's brokers. The default is too short for a busy build
   * machine.
   */
  @Bean
  static BeanPostProcessor routeTimeout() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof DefaultMQProducer producer) {
          producer.setMqClientApiTimeout(producer.getSendMsgTimeout());
        }
        return bean;
      }
    };
  }

  /**
   * Sends the steps (numbered test events) of each order. A message with the tag "audit" follows
   * every fifth step.
   */
  private static void sendOrders(RocketMQTemplate template, String topic) {
    for (int number = 0; number < ORDERS; number++) {
      String order = "o" + number;
      for (int step = 1; step <= STEPS; step++) {
        template.syncSendOrderly(
            topic + ":step", Map.of("id", order + "-" + step, "order", order, "step", step), order);
        if (step % 5 == 0) {
          template.syncSendOrderly(topic + ":audit", "checked", order);
        }
      }
    }
  }

  /**
   * Sends each message of a recording to the queue that was recorded with it, using the underlying
   * producer of the {@link RocketMQTemplate}.
   */
  private static void sendRecording(RocketMQTemplate template, String topic, Path file)
      throws Exception {
    ObjectMapper mapper = new ObjectMapper();
    for (String line : Files.readAllLines(file)) {
      JsonNode recorded = mapper.readTree(line);
      Message message =
          new Message(
              topic,
              "",
              recorded.at("/keys/0").asText(),
              recorded.get("body").asText().getBytes(UTF_8));
      template
          .getProducer()
          .send(
              message,
              (queues, unused, queue) -> queues.get((Integer) queue),
              recorded.get("queue").asInt());
    }
  }
}
