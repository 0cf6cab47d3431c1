package dev.lanekeeper.testing;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.program.Program;
import dev.lanekeeper.worker.cli.WorkerCommand;
import dev.lanekeeper.worker.handler.ledger.LedgerHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import picocli.CommandLine;

/**
 * The packaged worker with a ledger handler that is controlled by each record's note. {@code
 * fail:N} fails the first N attempts. {@code pause:MS} sleeps, and {@code pause-once:MS} sleeps
 * only in the first attempt. {@code wait:FILE} blocks until the file exists. {@code halt:MS} kills
 * the process after the delay.
 */
public final class FaultyWorker {
  private FaultyWorker() {}

  public static void main(String[] arguments) {
    System.exit(
        Program.ofThisProcess()
            .run(WorkerCommand.commandLine(new FaultyHandler(), arguments), arguments));
  }

  /** Returns the worker's command line with the faulty handler. */
  static CommandLine commandLine() {
    return WorkerCommand.commandLine(new FaultyHandler(), _ -> {});
  }

  /** The ledger handler with the faults. */
  public static final class FaultyHandler implements MessageHandler {
    private final MessageHandler handler = new LedgerHandler();

    @Override
    public Optional<String> messageGroupOf(Message message) {
      return handler.messageGroupOf(message);
    }

    @Override
    public Optional<String> handle(Message message, Handle handle) throws Exception {
      String note = CanonicalJson.read(message.body()).path("note").asString("");
      Optional<String> result = handler.handle(message, handle);
      if (note.startsWith("fail:") && message.attempt() <= number(note)) {
        throw new IllegalStateException("attempt " + message.attempt() + " fails as told");
      }
      boolean pausesOnce = note.startsWith("pause-once:") && message.attempt() == 1;
      if (note.startsWith("pause:") || pausesOnce) {
        TimeUnit.MILLISECONDS.sleep(number(note));
      }
      if (note.startsWith("wait:")) {
        Path file = Path.of(note.substring(note.indexOf(':') + 1));
        while (Files.notExists(file)) {
          TimeUnit.MILLISECONDS.sleep(20);
        }
      }
      if (note.startsWith("halt:")) {
        TimeUnit.MILLISECONDS.sleep(number(note));
        Runtime.getRuntime().halt(137);
      }
      return result;
    }

    private static int number(String note) {
      return Integer.parseInt(note.substring(note.indexOf(':') + 1));
    }
  }
}
