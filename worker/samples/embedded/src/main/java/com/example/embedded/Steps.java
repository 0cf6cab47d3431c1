package com.example.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.Lanekeeper;
import java.util.Optional;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.jdbi.v3.core.Handle;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Stores each message of the topic "steps". The arguments are a JDBC URL and the address of the
 * RocketMQ proxy.
 */
public final class Steps {
  public static void main(String[] arguments) {
    var database = new PGSimpleDataSource();
    database.setUrl(arguments[0]);
    var broker = ClientConfiguration.newBuilder().setEndpoints(arguments[1]).enableSsl(false);
    Lanekeeper keeper =
        Lanekeeper.builder(database)
            .broker(broker.build())
            .set("dedup-key", "key")
            
            .consumer("steps", "step-log", consumer -> consumer.handler(Steps::store))
            .build();
    Runtime.getRuntime().addShutdownHook(new Thread(keeper::close));
    keeper.migrate();
    keeper.start();
  }

  private static Optional<String> store(Message message, Handle handle) {
    String name = new String(message.body(), UTF_8);
    handle.execute("insert into step (owner, name) values (?, ?)", message.messageGroup(), name);
    return Optional.empty();
  }
}
