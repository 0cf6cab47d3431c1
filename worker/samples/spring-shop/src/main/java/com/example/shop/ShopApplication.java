package com.example.shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Pays two orders and refunds one. Prints the customer's loyalty points once these events have
 * arrived through RocketMQ.
 */
@SpringBootApplication
public class ShopApplication {
  public static void main(String[] arguments) throws InterruptedException {
    try (ConfigurableApplicationContext context =
        SpringApplication.run(ShopApplication.class, arguments)) {
      Checkout checkout = context.getBean(Checkout.class);
      Order book = new Order("book", "ada", 30);
      checkout.pay(book);
      checkout.pay(new Order("lamp", "ada", 45));
      checkout.refund(book);

      Accounts accounts = context.getBean(Accounts.class);
      while (accounts.entries("ada").size() < 3) {
        Thread.sleep(100);
      }
      System.out.println("points of ada: " + accounts.entries("ada"));
    }
  }
}
