package dev.lanekeeper.worker;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.common.output.ShellCommand;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.OperatorAction;
import dev.lanekeeper.testing.ProductClasses;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Lists the packages from top to bottom. A package only imports from below. */
@AnalyzeClasses(packages = "dev.lanekeeper", importOptions = ProductClasses.class)
class LayersTest {

  private static final String WORKER = "dev.lanekeeper.worker.";

  private static final String ENGINE = "dev.lanekeeper.engine.internal.";
  private static final String CORE = "dev.lanekeeper.core.";

  /** Each package may use those below it. A subpackage that is not listed belongs to its parent. */
  private static final List<String> TOP_DOWN =
      List.of(
          WORKER + "cli",
          WORKER + "console",
          WORKER + "verify",
          WORKER + "config",
          WORKER + "handler",
          WORKER + "monitor",
          WORKER + "operate",
          WORKER + "store",
          ENGINE + "runtime",
          ENGINE + "doctor",
          ENGINE + "operate",
          ENGINE + "store",
          CORE + "consumer",
          CORE + "shared",
          CORE + "settings",
          CORE + "telemetry",
          CORE + "receive",
          CORE + "restore",
          CORE + "lane",
          CORE + "process",
          CORE + "schema",
          CORE + "store",
          CORE + "trace",
          CORE + "message",
          CORE + "admin",
          CORE + "gate",
          CORE + "schedule",
          CORE + "fault",
          CORE + "config");

  private static final Pattern MODULE =
      Pattern.compile(".*[/-]([a-z]+)(?:/target/classes/|-\\d[^/]*\\.jar!).*");

  @ArchTest
  static void packagesUseOnlyThoseBelowThem(JavaClasses classes) {
    for (int i = 1; i < TOP_DOWN.size(); i++) {
      noClasses()
          .that()
          .resideInAPackage(TOP_DOWN.get(i) + "..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(withSubpackages(TOP_DOWN.subList(0, i)))
          .check(classes);
    }
  }

  private static String[] withSubpackages(List<String> packages) {
    return packages.stream().map(name -> name + "..").toArray(String[]::new);
  }

  @ArchTest
  static final ArchRule everyPackageBelongsToALayer =
      noClasses()
          .that()
          .resideInAnyPackage(WORKER + "*..", ENGINE + "*..", CORE + "*..")
          .should()
          .resideOutsideOfPackages(withSubpackages(TOP_DOWN));

  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices().matching(CORE + "(*)..").should().beFreeOfCycles();

  /** It follows that no package is split between jars. */
  @ArchTest
  static void packagesCarryTheNameOfTheirModule(JavaClasses classes) {
    for (JavaClass type : classes) {
      assertThat(type.getPackageName() + ".").startsWith("dev.lanekeeper." + moduleOf(type) + ".");
    }
  }

  @ArchTest
  static final ArchRule apiDoesNotDependOnTheImplementation =
      noClasses()
          .that()
          .resideInAPackage("dev.lanekeeper.api..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching("dev\\.lanekeeper\\.(?!api\\.).*");

  @ArchTest
  static final ArchRule sqlStaysOutOfTheUpperLayers =
      noClasses()
          .that()
          .resideInAnyPackage(CORE + "receive", CORE + "lane..", CORE + "telemetry..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.jdbi..", "java.sql..");

  /** These packages also run inside an application, on its data source. */
  @ArchTest
  static final ArchRule statementsAndMigrationsNeedNoPoolDriverOrFlyway =
      noClasses()
          .that()
          .resideInAnyPackage("dev.lanekeeper.common.jdbc", CORE + "schema")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "com.zaxxer..",
              "picocli..",
              "org.flywaydb..",
              "org.postgresql..",
              "org.mariadb..",
              "org.h2..");

  @ArchTest
  static final ArchRule jdbcPackageDoesNotDependOnTheProgram =
      noClasses()
          .that()
          .resideInAPackage("dev.lanekeeper.common.jdbc")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "dev\\.lanekeeper\\.(?!common\\.(jdbc\\.|Causes$|settings\\.(Passwords|ConnectionAdvice)$)).*");

  /** A short invisible time returns a message too, so only leases may get that call. */
  @ArchTest
  static final ArchRule onlyReturnsHandsMessagesBack =
      noClasses()
          .that()
          .resideInAPackage(CORE + ".")
          .and()
          .haveNameNotMatching(".*\\.(Returns|BrokerCalls)(\\$.*)?")
          .should()
          .accessTargetWhere(
              target(nameMatching("handBack|changeInvisibleDuration.*"))
                  .and(target(owner(nameMatching("(?!.*\\.Returns$).*")))))
          .orShould()
          .callMethodWhere(target(nameMatching("changeInvisibleTime")))
          .because("each return uses one of a message's deliveries");

  @ArchTest
  static final ArchRule partsNameWhatTheyNeed =
      noClasses()
          .that()
          .resideInAnyPackage(CORE + "consumer", CORE + "telemetry")
          .and()
          .doNotHaveSimpleName("WorkerRuntime")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(".*\\.(Processing|Monitoring)")
          .because("a bundle of collaborators hides what a part depends on");

  @ArchTest
  static final ArchRule onlyTheExecutorAppliesActions =
      noClasses()
          .that()
          .doNotBelongToAnyOf(GroupOperations.class)
          .and()
          .areNotAssignableTo(OperatorAction.class)
          .should()
          .accessTargetWhere(
              target(owner(assignableTo(OperatorAction.class)))
                  .and(target(nameMatching("apply|recordedAs"))))
          .because("it locks, checks and records");

  @ArchTest
  static final ArchRule shellCommandsAreNotTakenApart =
      noClasses()
          .that()
          .resideInAnyPackage(WORKER + ".", ENGINE + ".")
          .should()
          .accessTargetWhere(
              target(owner(assignableTo(ShellCommand.class)))
                  .and(target(nameMatching("words|operands"))))
          .because("advice carries suggestions as values");

  /** The reason is at {@link JsonTrees}. */
  @ArchTest
  static final ArchRule librariesNeedNoJacksonMapper =
      noClasses()
          .that(describe("are in a library", LayersTest::isInLibrary))
          .should()
          .dependOnClassesThat()
          .areAssignableTo(ObjectMapper.class)
          .orShould()
          .accessTargetWhere(
              target(owner(assignableTo(JsonNode.class)))
                  .and(target(nameMatching("toString|toPrettyString"))));

  @ArchTest
  static final ArchRule librariesHaveNoExitCodes =
      noClasses()
          .that(describe("are in a library", LayersTest::isInLibrary))
          .should()
          .haveSimpleNameContaining("ExitCode")
          .orShould()
          .callMethod(System.class, "exit", int.class);

  private static boolean isInLibrary(JavaClass type) {
    return List.of("api", "common", "core", "outbox", "engine").contains(moduleOf(type));
  }

  private static String moduleOf(JavaClass type) {
    return MODULE.matcher(type.getSource().orElseThrow().getUri().toString()).replaceFirst("$1");
  }

  /** Workers load neither the console nor its libraries. */
  @ArchTest
  static final ArchRule onlyItsCommandUsesTheConsole =
      noClasses()
          .that()
          .resideOutsideOfPackage("dev.lanekeeper.worker.console..")
          .and()
          .doNotHaveSimpleName("ConsoleCommand")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "dev.lanekeeper.worker.console..", "io.javalin..", "gg.jte..", "org.eclipse.jetty..");
}
