package dev.lanekeeper.worker;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.program.testing.ProductClasses;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Enforces the package order described in worker/design.md, "Packages". */
@AnalyzeClasses(packages = "dev.lanekeeper", importOptions = ProductClasses.class)
class LayersTest {

  private static final String WORKER = "dev.lanekeeper.worker.";

  /** Each package may use those below it. */
  private static final List<String> TOP_DOWN =
      List.of(
          "cli",
          "console",
          "verify",
          "config",
          "handler",
          "runtime",
          "settings",
          "doctor",
          "observe",
          "operate",
          "receive",
          "order",
          "loss",
          "lane",
          "process",
          "effect",
          "failure",
          "transaction",
          "database",
          "retention",
          "consumer",
          "store",
          "trace",
          "message",
          "backlog",
          "fault");

  @ArchTest
  static void packagesUseOnlyThoseBelowThem(JavaClasses classes) {
    for (int i = 1; i < TOP_DOWN.size(); i++) {
      noClasses()
          .that()
          .resideInAPackage(WORKER + TOP_DOWN.get(i) + "..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              TOP_DOWN.subList(0, i).stream()
                  .map(above -> WORKER + above + "..")
                  .toArray(String[]::new))
          .check(classes);
    }
  }

  @ArchTest
  static final ArchRule everyPackageBelongsToALayer =
      noClasses()
          .should()
          .resideOutsideOfPackages(
              TOP_DOWN.stream().map(name -> WORKER + name + "..").toArray(String[]::new))
          .andShould()
          .resideInAPackage(WORKER + "*..");

  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices().matching("dev.lanekeeper.worker.(*)..").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule apiDoesNotDependOnTheImplementation =
      noClasses()
          .that()
          .resideInAPackage("dev.lanekeeper.api..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("dev.lanekeeper.worker..", "dev.lanekeeper.program..");

  @ArchTest
  static final ArchRule sqlStaysOutOfTheUpperLayers =
      noClasses()
          .that()
          .resideInAnyPackage(WORKER + "receive..", WORKER + "lane..", WORKER + "observe..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.jdbi..", "java.sql..");

  /** These packages also run inside an application, on its data source. */
  @ArchTest
  static final ArchRule statementsAndMigrationsNeedNoPoolDriverOrFlyway =
      noClasses()
          .that()
          .resideInAnyPackage("dev.lanekeeper.program.jdbc", WORKER + "database")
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
          .resideInAPackage("dev.lanekeeper.program.jdbc")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "dev\\.lanekeeper\\.(?!program\\.(jdbc\\.|Causes$|settings\\.Passwords$)).*");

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

  private static boolean isInLibrary(JavaClass type) {
    return type.getSource()
        .orElseThrow()
        .getUri()
        .toString()
        .matches(".*[/-](api|common|engine)(/target/|-\\d).*");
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
