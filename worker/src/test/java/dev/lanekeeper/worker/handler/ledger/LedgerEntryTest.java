package dev.lanekeeper.worker.handler.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.RejectedMessageException;
import org.junit.jupiter.api.Test;

class LedgerEntryTest {
  @Test
  void amountOfMillionsOfDigitsIsRejectedWithoutBeingParsed() {
    String digits = "7".repeat(3_000_000);

    assertThatThrownBy(() -> withAmount('"' + digits + '"'))
        .isInstanceOf(RejectedMessageException.class)
        .hasMessage("amount has more than 1000 characters");
    assertThatThrownBy(() -> withAmount(digits)).isInstanceOf(RejectedMessageException.class);
  }

  @Test
  void amountMayHaveManyTrailingZeros() {
    assertThat(withAmount("\"1.5" + "0".repeat(997) + '"').amount()).isEqualByComparingTo("1.5");
  }

  private static LedgerEntry withAmount(String json) {
    String start = "{'op':'add','order_id':'A','txn_id':'t','currency':'EUR','amount':";
    return LedgerEntry.read((start.replace('\'', '"') + json + "}").getBytes(UTF_8));
  }
}
