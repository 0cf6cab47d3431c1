import dev.lanekeeper.api.*;
import java.util.*;
import org.jdbi.v3.core.Handle;

public record ForwardPoints(Outbox outbox) implements MessageHandler {
  public Optional<String> handle(Message message, Handle handle) throws Exception {
    String body = "{\"points\": " + message.json().integer("/points") + "}";
    outbox.send(handle, message.topic() + "-events", message.messageGroup(), "forwarded", body);
    return Optional.empty();
  }
}
