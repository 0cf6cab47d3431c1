import dev.lanekeeper.api.*;
import java.math.BigDecimal;
import java.util.*;
import org.jdbi.v3.core.Handle;
import org.slf4j.*;

public class Wallet implements MessageHandler {
  private static final Logger log = LoggerFactory.getLogger(Wallet.class);

  private final BigDecimal fee;
  private final Signer signer;

  public Wallet(HandlerSettings settings) {
    fee = settings.decimal("fee");
    signer = new Signer(settings.secret("signing-key"));
  }

  public Optional<String> handle(Message message, Handle handle) throws Exception {
    String customer = message.messageGroup();
    BigDecimal amount = message.json().decimal("/amount");
    if (amount.signum() <= 0) {
      throw new RejectedMessageException("the amount must be positive");
    }
    BigDecimal change = switch (message.type()) {
      case "deposit" -> amount;
      case "payment" -> amount.add(fee).negate();
      default -> throw new RejectedMessageException("unknown type " + message.type());
    };
    if (handle.select("select 1 from wallet where customer = ?", customer).mapTo(int.class).findOne().isEmpty()) {
      handle.execute("insert into wallet values (?, 0)", customer);
    }
    String book = "update wallet set balance = balance + ? where customer = ? and balance + ? >= 0";
    if (handle.execute(book, change, customer, change) == 0) {
      log.info("declined a payment of {}", amount);
      return Optional.of("declined: insufficient funds");
    }
    return Optional.of("booked, receipt " + signer.sign(message.body()));
  }

  public List<String> setUpStatements() {
    return List.of("create table if not exists wallet (customer varchar(255) primary key, balance decimal(19, 2))");
  }
}
