import dev.lanekeeper.api.*;
import java.util.*;
import org.jdbi.v3.core.Handle;

/** Records each message, and sends a follow-up event to the topic whose name ends with "-out". */
public record Forward(Outbox outbox) implements MessageHandler {
  public Optional<String> handle(Message message, Handle handle) throws Exception {
    handle.execute("insert into done (id) values (?)", message.dedupKey().id());
    outbox.send(handle, message.topic() + "-out", message.messageGroup(), "done", "{}");
    return Optional.empty();
  }
}
