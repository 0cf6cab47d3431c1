package dev.lanekeeper.worker.handler.http;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.MessageHandler;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Provides the HTTP handler. Immutable.
 *
 * @param types the message types routed to this handler if several handlers are used
 * @param settings supplies the settings; called only if this handler is selected
 */
public record HttpProvider(Set<String> types, Supplier<HttpSettings> settings)
    implements HandlerProvider {
  public static final String NAME = "http";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public int apiVersion() {
    return API_VERSION;
  }

  @Override
  public MessageHandler create() {
    HttpSettings resolved = settings.get();
    AddressPolicy addressPolicy =
        new AddressPolicy(resolved.allowPrivate(), InetAddress::getAllByName);
    return new HttpHandler(resolved, addressPolicy, System::nanoTime, Instant::now);
  }
}
