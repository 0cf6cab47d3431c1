package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.OutputStreamAppender;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.Program;
import dev.lanekeeper.worker.cli.WorkerCommand;
import dev.lanekeeper.worker.handler.ledger.LedgerHandler;
import dev.lanekeeper.worker.monitor.LogSetup;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Runs {@code worker.jar run} in this JVM. It has the tests' environment and working directory, and
 * cannot be killed or frozen. Closing it stops it, and waits for that. Thread-safe.
 */
public final class InProcessWorker implements RunningProgram {
  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(3);

  private final ByteArrayOutputStream stdout = new ByteArrayOutputStream();
  private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();
  private final Queue<String> events = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Boolean> stop = new CompletableFuture<>();
  private final FutureTask<Integer> exitCode;

  private InProcessWorker(Class<? extends MessageHandler> ledger, List<String> arguments) {
    exitCode = new FutureTask<>(() -> run(ledger, arguments));
  }

  /** Starts a worker with the arguments of {@code worker.jar}. */
  public static InProcessWorker start(List<String> arguments) {
    return start(LedgerHandler.class, arguments);
  }

  /** Starts a worker in which another class takes the place of the built-in ledger handler. */
  static InProcessWorker start(Class<? extends MessageHandler> ledger, List<String> arguments) {
    InProcessWorker worker = new InProcessWorker(ledger, arguments);
    Thread main = new Thread(worker.exitCode, "worker");
    main.setDaemon(true);
    main.start();
    return worker;
  }

  private int run(Class<?> ledger, List<String> arguments) throws ReflectiveOperationException {
    WorkerClassLoader loader = WorkerClassLoader.acquire();
    Thread.currentThread().setContextClassLoader(loader);
    Object handler = loader.loadClass(ledger.getName()).getConstructor().newInstance();
    IntSupplier main =
        (IntSupplier)
            loader
                .loadClass(EntryPoint.class.getName())
                .getConstructors()[0]
                .newInstance(handler, arguments, stdout, stderr, events, stop);
    int code = main.getAsInt();
    if (code != ExitCode.TEMPORARY.code()) { // Otherwise handlers may still run, and log.
      loader.release();
    }
    return code;
  }

  @Override
  public ProgramResult await(Duration limit) throws InterruptedException {
    try {
      return new ProgramResult(
          exitCode.get(limit.toMillis(), TimeUnit.MILLISECONDS), stdout(), stderr());
    } catch (ExecutionException | TimeoutException failure) {
      terminate();
      throw new AssertionError(
          "no exit code after " + limit + ":\n" + stdout() + stderr(), failure);
    }
  }

  @Override
  public boolean isAlive() {
    return !exitCode.isDone();
  }

  @Override
  public void terminate() {
    stop.complete(true);
  }

  @Override
  public String stdout() {
    return stdout.toString(UTF_8);
  }

  @Override
  public String stderr() {
    return stderr.toString(UTF_8);
  }

  @Override
  public long count(LogEvent event) {
    return events.stream().filter(event.label()::equals).count();
  }

  @Override
  public void close() {
    terminate();
    try {
      await(STOP_TIMEOUT);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** The part that runs inside the worker's class loader. The test reaches it through JDK types. */
  public record EntryPoint(
      MessageHandler ledger,
      List<String> arguments,
      OutputStream stdout,
      OutputStream stderr,
      Queue<String> events,
      CompletionStage<?> stop)
      implements IntSupplier {
    @Override
    public int getAsInt() {
      captureLog();
      org.h2.Driver.load(); // The JDK has registered only the copy of the tests.

      return new Program(
              Map.of(), new PrintWriter(stdout, true, UTF_8), new PrintWriter(stderr, true, UTF_8))
          .run(
              words ->
                  WorkerCommand.commandLine(ledger, signal -> stop.thenRun(signal::stop), words),
              arguments.toArray(String[]::new));
    }

    private void captureLog() {
      LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
      context.reset();
      new LogSetup().configure(context);
      Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
      ((OutputStreamAppender<?>) root.iteratorForAppenders().next()).setOutputStream(stderr);
      AppenderBase<ILoggingEvent> recorder =
          new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent line) {
              Stream.ofNullable(line.getKeyValuePairs())
                  .flatMap(List::stream)
                  .filter(pair -> pair.key.equals("event"))
                  .forEach(pair -> events.add(String.valueOf(pair.value)));
            }
          };
      recorder.start();
      root.addAppender(recorder);
    }
  }
}
