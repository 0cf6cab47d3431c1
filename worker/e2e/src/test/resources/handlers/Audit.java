import dev.lanekeeper.api.*;
import java.util.*;
import org.jdbi.v3.core.Handle;

public class Audit implements MessageHandler {
  public Optional<String> handle(Message message, Handle handle) {
    handle.execute("insert into audit (customer, points) values (?, ?)", message.messageGroup(), message.json().integer("/points"));
    return Optional.empty();
  }
}
