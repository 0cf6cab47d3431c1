package com.example.service;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Date;

/**
 * A test event of one customer. Only the tests read {@code number}; the consumer does not use it as
 * a sequence number.
 */
public record Step(
    String eventId,
    String customer,
    int number,
    boolean last,
    LocalDateTime takenAt,
    @JsonFormat(pattern = "yyyy-MM-dd HH:mm:ss") Date paidAt) {
  private static final Instant PAID_AT = Instant.parse("2026-01-02T12:00:00Z");

  static Step of(int customer, int number, boolean last) {
    return new Step(
        customer + "-" + number,
        "c" + customer,
        number,
        last,
        LocalDateTime.of(2026, 1, 2, 12, 0),
        Date.from(PAID_AT));
  }

  /** Throws if {@code spring.jackson.time-zone} has shifted the date on its way. */
  void requireDateAsSent() {
    if (!paidAt.toInstant().equals(PAID_AT)) {
      throw new IllegalStateException(PAID_AT + " has arrived as " + paidAt.toInstant());
    }
  }
}
