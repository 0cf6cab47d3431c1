package com.example.service;

import java.lang.reflect.Method;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** A service with MyBatis, rocketmq-spring and one {@link Stack}. Its profiles select a test. */
@SpringBootApplication(proxyBeanMethods = false)
public class TestService {
  public static final long PID = ProcessHandle.current().pid();

  public static void main(String[] arguments) throws Exception {
    ConfigurableApplicationContext context = SpringApplication.run(TestService.class, arguments);

    // Use reflection, because HealthIndicator is in different packages in Spring Boot 3 and 4.
    Object indicator = context.getBean("lanekeeperHealthIndicator");
    Method health = indicator.getClass().getInterfaces()[0].getMethod("health");
    // If the broker was slow during the start, the consumers connect in the background.
    String printed = "";
    while (!printed.startsWith("UP")) {
      String current = health.invoke(indicator).toString();
      if (!current.equals(printed)) {
        System.out.println("health: " + current);
        printed = current;
      }
      Thread.sleep(250);
    }
  }

  /**
   * Extends the time for which RocketMQ producers wait for the NameServer. The default is too short
   * for a busy build machine.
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
}
