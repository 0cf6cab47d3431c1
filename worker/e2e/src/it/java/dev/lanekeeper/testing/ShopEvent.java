package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

/** An event of an application that does not depend on the worker. */
public record ShopEvent(String id, String customer, String type, String amount, long sequence) {
  public byte[] json() {
    return "{\"customer\":\"%s\",\"amount\":\"%s\"}".formatted(customer, amount).getBytes(UTF_8);
  }

  public String number() {
    return Long.toString(sequence);
  }
}
