package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.InboxBody;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.MariaDbProcess;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.util.UUID;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bodies near MariaDB's default packet size of 16 MiB, which is also the default body limit. */
class PacketLimitIT {
  private static final int MIB = 1 << 20;

  /** The shared server of the tests takes larger packets. */
  @AutoClose("stop")
  private static final MariaDbProcess SERVER = MariaDbProcess.launch("--max_allowed_packet=16M");

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.MARIADB, newDatabase());

  private static String newDatabase() {
    String name = "t" + UUID.randomUUID().toString().replace("-", "");
    Jdbi.create(SERVER.url("")).useHandle(handle -> handle.execute("create database " + name));
    return SERVER.url(name);
  }

  /** With its defaults, as in an application's pool, the driver escapes quotes and backslashes. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bodyThatOnlyExceedsAPacketWhenEscapedIsApplied(boolean usesApplicationPool) {
    if (usesApplicationPool) {
      fixture.borrowFrom(ApplicationPool.Kind.HIKARI);
    }
    RawMessage raw = sequenced("A", 1, '"' + "xxxx\\\"".repeat(14 * MIB / 6) + '"');
    TestDelivery delivery = TestDelivery.first();

    Outcome first = fixture.process(raw, delivery);
    Outcome last = first instanceof Outcome.TryAgain ? fixture.process(raw, delivery) : first;

    assertThat(last.getClass()).as("%s", fixture.causes()).isEqualTo(Outcome.Applied.class);
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  @Test
  void bodyAboveTheLimitIsRedrivenWithAHigherLimitAndAnInboxOfHashes() {
    assertThat(fixture.query("select @@max_allowed_packet")).containsExactly("16777216");
    fixture.setMaxBodyBytes(16L * MIB);
    RawMessage raw = sequenced("A", 1, '"' + "x".repeat(17 * MIB) + '"');
    fixture.process(fixture.processing().largeBodies().admit(raw));
    fixture.setMaxBodyBytes(32L * MIB);
    fixture.setInboxBody(InboxBody.HASH);

    fixture.handlerFails();
    fixture.redrive("A");
    assertThat(fixture.query("select count(*) from held_message")).containsExactly("1");

    fixture.handlerSucceeds();
    fixture.redrive("A");
    assertThat(fixture.effects("A")).containsExactly("1");
  }
}
