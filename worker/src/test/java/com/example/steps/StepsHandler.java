package com.example.steps;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;

/**
 * Runs the steps in the body of a message, one per line. It writes part 1 of the message into the
 * table {@code done} before the steps, and part 2 at the step {@code finish}.
 */
public final class StepsHandler implements HandlerProvider, MessageHandler {
  @Override
  public String name() {
    return "steps";
  }

  @Override
  public Set<String> types() {
    return Set.of("steps");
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
  public Optional<String> handle(Message message, Handle handle) throws Exception {
    write(message, handle, 1);
    for (String step : new String(message.body(), UTF_8).lines().toList()) {
      run(step, message, handle);
    }
    return Optional.empty();
  }

  private static void write(Message message, Handle handle, int part) {
    handle.execute(
        "insert into done (message_group, id, part) values (?, ?, ?)",
        message.messageGroup(),
        message.dedupKey().id(),
        part);
  }

  private static void run(String step, Message message, Handle handle) throws Exception {
    String[] words = step.split(" ", 2);
    String rest = words[words.length - 1];
    switch (words[0]) {
      case "finish" -> write(message, handle, 2);
      case "sql" -> handle.execute(rest);
      case "query" -> handle.createQuery(rest).mapToMap().list();
      case "catch" -> succeeds(rest, message, handle);
      case "first-attempt" -> {
        if (message.attempt() == 1) {
          run(rest, message, handle);
        }
      }
      case "savepoint" -> {
        handle.savepoint("step");
        if (!succeeds(rest, message, handle)) {
          handle.rollbackToSavepoint("step");
        }
      }
      case "handle" -> call(rest, handle);
      case "raw" -> call(rest, handle.getConnection());
      case "unwrapped" -> call(rest, handle.getConnection().unwrap(Connection.class));
      case "sleep" -> TimeUnit.MILLISECONDS.sleep(Long.parseLong(rest));
      case "await" -> {
        while (!Files.exists(Path.of(rest))) {
          TimeUnit.MILLISECONDS.sleep(20);
        }
      }
      case "interrupt" -> Thread.currentThread().interrupt();
      case "throw" -> throw new IllegalStateException("the step failed");
      case "service" -> {
        if (!Files.exists(Path.of(rest.replace("-PID", "-" + ProcessHandle.current().pid())))) {
          throw new EnvironmentException("the service is down");
        }
      }
      case "error" -> throw new ServiceConfigurationError("a library is broken");
      case "exhaust-heap" -> Arrays.fill(new long[Integer.MAX_VALUE], 1);
      case "halt" -> Runtime.getRuntime().halt(137);
      case "overflow" -> throw new StackOverflowError();
      case "fail-after-commit" ->
          handle.afterCommit(() -> {
            throw new IllegalStateException("the action failed");
          });
      default -> throw new RejectedMessageException("unknown step " + step);
    }
  }

  private static boolean succeeds(String step, Message message, Handle handle) throws Exception {
    try {
      run(step, message, handle);
      return true;
    } catch (JdbiException | SQLException caught) {
      return false;
    }
  }

  private static void call(String method, Handle handle) {
    switch (method) {
      case "begin()" -> handle.begin();
      case "commit()" -> handle.commit();
      case "rollback()" -> handle.rollback();
      case "close()" -> handle.close();
      default -> handle.useTransaction(nested -> nested.execute(method));
    }
  }

  private static void call(String methodOrSql, Connection connection) throws SQLException {
    switch (methodOrSql) {
      case "commit()" -> connection.commit();
      case "rollback()" -> connection.rollback();
      case "close()" -> connection.close();
      case "setAutoCommit()" -> connection.setAutoCommit(true);
      default -> {
        try (Statement statement = connection.createStatement()) {
          statement.execute(methodOrSql);
        }
      }
    }
  }
}
