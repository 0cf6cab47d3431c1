package com.example.service;

/**
 * A test event of one customer. Only the tests read {@code number}; the consumer does not use it as
 * a sequence number.
 */
public record Step(String eventId, String customer, int number, boolean last) {
  static Step of(int customer, int number, boolean last) {
    return new Step(customer + "-" + number, "c" + customer, number, last);
  }
}
