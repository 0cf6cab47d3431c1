package dev.lanekeeper.worker;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.testing.ProductClasses;
import java.time.Clock;
import java.util.Date;
import java.util.Map;

/**
 * Ensures that wall-clock jumps are harmless: stored times come from the database, and waits use
 * the monotonic clock.
 */
@AnalyzeClasses(packages = "dev.lanekeeper", importOptions = ProductClasses.class)
class ClocksTest {
  /** The classes that may read the wall clock, each with the reason why that is safe. */
  private static final Map<String, String> EXCEPTIONS =
      Map.ofEntries(
          Map.entry(
              "dev.lanekeeper.core.trace.MessageTraces",
              "spans have the times of this machine's clock, and nothing rests on them"),
          Map.entry(
              "dev.lanekeeper.core.telemetry.ProcessEvents",
              "the age of a message is a metric, and is never below zero"),
          Map.entry(
              "dev.lanekeeper.core.telemetry.BrokerEvents",
              "the age of a message is a metric, and is never below zero"),
          Map.entry(
              "dev.lanekeeper.core.consumer.BrokerChecks",
              "after a truncation, it stands in for the broker's clock, with a minute to spare"),
          Map.entry(
              "dev.lanekeeper.engine.internal.runtime.GroupStart",
              "for an empty queue, it stands in for the producer's clock"),
          Map.entry(
              "dev.lanekeeper.worker.config.TimeZoneDecision",
              "it only decides whether a question offers a zone by its name or its offset"),
          Map.entry(
              "dev.lanekeeper.engine.internal.doctor.ClockCheck",
              "compares it with the database's, to tell a person"),
          Map.entry(
              "dev.lanekeeper.worker.handler.http.HttpProvider",
              "a signature and the date of a Retry-After are compared with clocks of others"),
          Map.entry(
              "dev.lanekeeper.core.admin.BacklogWatch",
              "for an empty queue, it stands in for the producer's clock"),
          Map.entry(
              "dev.lanekeeper.core.admin.BacklogReader",
              "the age of a message is only reported, and begins by the broker's clock"),
          Map.entry(
              "dev.lanekeeper.core.consumer.WaitWatch",
              "the age of a message is only reported, and begins by the broker's clock"),
          Map.entry(
              "dev.lanekeeper.core.schedule.TimeSource",
              "this rule counts each call of its method as a reading"),
          Map.entry(
              "dev.lanekeeper.core.consumer.Transport$Local",
              "it stands in for the producer's clock"),
          Map.entry(
              "dev.lanekeeper.engine.internal.runtime.OutboxRuntime",
              "it passes the clock to the relay"),
          Map.entry(
              "dev.lanekeeper.worker.cli.consumer.PauseConsumer",
              "a person's time of day is that of this machine"),
          Map.entry(
              "dev.lanekeeper.worker.cli.consumer.RewindConsumer",
              "a person's time of day is that of this machine"),
          Map.entry(
              "dev.lanekeeper.worker.cli.RestoredOutboxCommand",
              "a person's time of day is that of this machine"));

  @ArchTest
  static final ArchRule wallClockIsNotRead =
      noClasses()
          .that(
              DescribedPredicate.<JavaClass>describe(
                  "are no named exceptions", type -> !EXCEPTIONS.containsKey(type.getName())))
          .should()
          .accessTargetWhere(
              DescribedPredicate.<JavaAccess<?>>describe(
                  "it reads the wall clock", ClocksTest::readsTheWallClock))
          .because("nothing stored or waited for may depend on it");

  @ArchTest
  static final ArchRule engineHasOneTimeSource =
      noClasses()
          .that()
          .resideInAnyPackage(
              "dev.lanekeeper.core..", "dev.lanekeeper.engine..", "dev.lanekeeper.pull..")
          .and()
          .doNotBelongToAnyOf(TimeSource.class)
          .should()
          .accessTargetWhere(
              DescribedPredicate.<JavaAccess<?>>describe(
                  "it is System.nanoTime",
                  access ->
                      access.getTargetOwner().isEquivalentTo(System.class)
                          && access.getName().equals("nanoTime")))
          .because("a simulation must be able to step the time");

  /** The others serve a command or a start that waits, or a process without a consumer. */
  @ArchTest
  static final ArchRule consumersGetTheirTimeFromTheBuilder =
      noClasses()
          .that()
          .haveNameNotMatching(
              ".*\\.(TimeSource|EngineBuilder|RequestClient|GroupWait|ProcessEvents)(\\$.*)?")
          .should()
          .accessField(TimeSource.class, "SYSTEM");

  private static boolean readsTheWallClock(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    String name = access.getTarget().getName();
    return switch (name) {
      case "now" ->
          owner.getPackageName().equals("java.time") || owner.isAssignableTo(TimeSource.class);
      case "currentTimeMillis" -> owner.isEquivalentTo(System.class);
      case "<init>" -> owner.isEquivalentTo(Date.class);
      default -> owner.isEquivalentTo(Clock.class);
    };
  }
}
