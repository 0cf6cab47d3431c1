package com.example.points;

import dev.lanekeeper.api.RejectedMessageException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The body of a message, such as {@code {"customer":"c-7","amount":"12.30"}}. */
record Purchase(String customer, BigDecimal amount) {
  private static final int MAX_DIGITS = 15;
  private static final int MAX_LENGTH = 100;
  private static final JsonMapper JSON = JsonMapper.shared();

  /**
   * Reads a body.
   *
   * @throws RejectedMessageException if it is invalid: trying again would not help
   */
  static Purchase read(byte[] body) {
    try {
      JsonNode json = JSON.readTree(body);
      String amount = json.required("amount").asString();
      // Parsing millions of digits, or rounding 1e-999999999, would block the thread.
      if (amount.length() > MAX_LENGTH || new BigDecimal(amount).scale() > MAX_LENGTH) {
        throw new RejectedMessageException("no purchase: its amount has too many digits");
      }
      Purchase purchase =
          new Purchase(json.required("customer").asString(), new BigDecimal(amount));
      if ((long) purchase.amount.precision() - purchase.amount.scale() > MAX_DIGITS) {
        throw new RejectedMessageException("no purchase: its amount is too large");
      }
      return purchase;
    } catch (JacksonException | NumberFormatException malformed) {
      throw new RejectedMessageException("no purchase: " + malformed.getMessage(), malformed);
    }
  }

  /** Returns the points for the whole units of the currency. */
  long points(long perUnit) {
    return Math.multiplyExact(amount.setScale(0, RoundingMode.DOWN).longValueExact(), perUnit);
  }
}
