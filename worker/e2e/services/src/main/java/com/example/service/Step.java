package com.example.service;

import java.time.LocalDateTime;

/**
 * A test event of one customer. Only the tests read {@code number}; the consumer does not use it as
 * a sequence number.
 */
public record Step(
    String eventId, String customer, int number, boolean last, LocalDateTime takenAt) {
  static Step of(int customer, int number, boolean last) {
    return new Step(
        customer + "-" + number, "c" + customer, number, last, LocalDateTime.of(2026, 1, 2, 12, 0));
  }
}
