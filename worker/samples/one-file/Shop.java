import dev.lanekeeper.api.*;
import java.math.BigDecimal;
import java.util.*;
import org.jdbi.v3.core.Handle;

public class Shop implements MessageHandler {
  public Optional<String> handle(Message message, Handle handle) {
    String customer = message.messageGroup();
    BigDecimal amount = message.json().decimal("/amount");
    if (handle.execute("update sales set total = total + ? where customer = ?", amount, customer) == 0) {
      handle.execute("insert into sales values (?, ?)", customer, amount);
    }
    return Optional.empty();
  }

  public List<String> setUpStatements() {
    return List.of("create table if not exists sales (customer varchar(255) primary key, total decimal(19, 2))");
  }

  // Safe while handle() is quick, and changes only the rows of the message's own group.
  public boolean canShareTransactions() {
    return true;
  }
}
