package com.example.service;

/**
 * A test event of one customer. Its number is used only by the tests; the consumer's settings do
 * not refer to it.
 */
public record Step(String eventId, String customer, int number, boolean last) {
  static Step of(int customer, int number, boolean last) {
    return new Step(customer + "-" + number, "c" + customer, number, last);
  }
}
