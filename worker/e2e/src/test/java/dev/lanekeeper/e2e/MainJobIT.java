package dev.lanekeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.ContainerTestBroker;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The main job on the packaged jars, in simple and in push mode. */
@ExtendWith(BrokerExtension.class)
class MainJobIT {
  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @CsvSource({
    "simple, H2, LC_ALL, C",
    "push, POSTGRESQL, JDK_JAVA_OPTIONS, -Duser.language=fa -Duser.country=IR"
  })
  void packagedProgramsApplyALedgerInAnyLocale(
      String mode, DatabaseProduct product, String variable, String locale, TestBroker broker)
      throws InterruptedException {
    MainJob.applyTwice(folder, mode, product, Map.of(variable, locale), broker);
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void workerRelaysTheEventsOfItsHandlerBeforeItIsIdle(TestBroker broker)
      throws InterruptedException {
    String name = "main-relay";
    broker.createTopic(name, 1);
    broker.createTopic(name + "-out", 1);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    database.execute("create table done (id text)");
    TestLedger ledger = TestLedger.interleaved(2, 3, 1);
    programs.replay(ledger);

    try (RunningProgram worker =
        programs.worker(
            database, "--handler=src/test/resources/handlers/Forward.java", "--until-idle=5s")) {
      programs.drain(worker);
    }

    assertThat(database.query("select sent_at from outbox"))
        .hasSize(ledger.size())
        .doesNotContainNull();
  }

  @Test
  void packagedProgramsApplyALedgerOnApachesImage() throws InterruptedException {
    ContainerTestBroker.reasonToSkip().ifPresent(MainJobIT::skip);
    try (TestBroker image = ContainerTestBroker.start()) {
      MainJob.applyTwice(folder, "simple", DatabaseProduct.H2, Map.of(), image);
      MainJob.applyTwice(folder, "push", DatabaseProduct.POSTGRESQL, Map.of(), image);
    }
  }

  /** Writes past {@code System.err}, which Maven redirects to a file, so that the user sees why. */
  private static void skip(String reason) {
    new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8)
        .println("The main job on Apache's image is skipped: " + reason);
    Assumptions.abort(reason);
  }
}
