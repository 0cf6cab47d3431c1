package dev.lanekeeper.worker.handler.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.ConflictingMessageException;
import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.math.BigDecimal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests how operations change an order, and which operations are rejected. */
@ParameterizedClass
@EachDatabase
class LedgerHandlerTest {
  private final Database database;
  private final LedgerHandler handler = new LedgerHandler();

  LedgerHandlerTest(DatabaseProduct product) {
    database = TestDatabases.create(product);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void balanceIsExactAfterEachOperation() {
    apply("create", "t1", "0.1", "EUR");
    assertThat(order()).isEqualTo("open 0.1, 1 operations");
    apply("add", "t2", "0.2", "EUR");
    assertThat(order()).isEqualTo("open 0.3, 2 operations");
    apply("add", "t3", "99999999999999999999999999999.000000001", "EUR");
    assertThat(order()).isEqualTo("open 99999999999999999999999999999.300000001, 3 operations");
    apply("modify", "t3", "-1e2", "EUR");
    assertThat(order()).isEqualTo("open -99.7, 4 operations");
    apply("modify", "t3", "7", "EUR"); // Replaces the current amount.
    assertThat(order()).isEqualTo("open 7.3, 5 operations");
    apply("delete", "", "0", "");
    assertThat(order()).isEqualTo("deleted 0, 6 operations");
  }

  @Test
  void invalidOperationsAreRejectedWithAReason() {
    assertRejected("add", "t1", "EUR", "order A does not exist");
    assertRejected("modify", "t1", "EUR", "order A does not exist");
    assertRejected("delete", "", "", "order A does not exist");
    apply("create", "t1", "1", "EUR");
    assertConflict("create", "t1", "order A exists already");
    assertConflict("add", "t1", "order A has a transaction t1 already");
    assertRejected("add", "t2", "USD", "order A is in EUR, the transaction in USD");
    assertRejected("modify", "t1", "USD", "order A is in EUR, the transaction in USD");
    assertRejected("modify", "t2", "EUR", "order A has no transaction t2 to modify");
    assertThat(order()).isEqualTo("open 1, 1 operations");
    apply("delete", "", "0", "");
    assertRejected("add", "t2", "EUR", "order A was deleted");
    assertRejected("modify", "t1", "EUR", "order A was deleted");
    assertRejected("delete", "", "", "order A was deleted");
    assertThat(order()).isEqualTo("deleted 0, 2 operations");
  }

  private void assertRejected(
      String operation, String transaction, String currency, String message) {
    assertThatThrownBy(() -> apply(operation, transaction, "1", currency))
        .isInstanceOf(RejectedMessageException.class)
        .hasMessage(message);
  }

  private void assertConflict(String operation, String transaction, String message) {
    assertThatThrownBy(() -> apply(operation, transaction, "1", "EUR"))
        .isInstanceOf(ConflictingMessageException.class)
        .hasMessage(message);
  }

  private void apply(String operation, String transaction, String amount, String currency) {
    String body =
        "{\"op\":\"%s\",\"order_id\":\"A\",\"txn_id\":\"%s\",\"amount\":\"%s\",\"currency\":\"%s\"}"
            .formatted(operation, transaction, amount, currency);
    database
        .jdbi()
        .useTransaction(handle ->
            handler.handle(
                new MessageBuilder("A", new DedupKey("test", "1"), "test")
                    .consumerGroup("group")
                    .topic("topic")
                    .body(MessageAttributes.JSON, body.getBytes(UTF_8))
                    .build(),
                handle));
  }

  private String order() {
    return database
        .jdbi()
        .withHandle(handle ->
            handle
                .createQuery("select status, balance, operations from ledger_order")
                .map((row, _) ->
                    "%s %s, %d operations"
                        .formatted(row.getString(1), plain(row.getBigDecimal(2)), row.getInt(3)))
                .one());
  }

  private static String plain(BigDecimal balance) {
    return balance.stripTrailingZeros().toPlainString();
  }
}
