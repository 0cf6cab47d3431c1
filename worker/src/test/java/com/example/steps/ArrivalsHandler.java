package com.example.steps;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** Writes the id of each message into the table {@code arrival}. */
public final class ArrivalsHandler implements HandlerProvider, MessageHandler {
  public static final String CREATE_TABLE = "create table arrival (number serial, id varchar(250))";

  @Override
  public String name() {
    return "arrivals";
  }

  @Override
  public Set<String> types() {
    return Set.of();
  }

  @Override
  public int apiVersion() {
    return API_VERSION;
  }

  @Override
  public MessageHandler create() {
    return this;
  }

  @Override
  public Optional<String> handle(Message message, Handle handle) {
    handle.execute("insert into arrival (id) values (?)", message.dedupKey().id());
    return Optional.empty();
  }
}
