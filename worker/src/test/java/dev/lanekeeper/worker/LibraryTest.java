package dev.lanekeeper.worker;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.lanekeeper.testing.ProductClasses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Enforces where SQL and observers belong. */
@AnalyzeClasses(packages = "dev.lanekeeper", importOptions = ProductClasses.class)
class LibraryTest {

  private static final String TELEMETRY = "dev.lanekeeper.core.telemetry";

  private static final Pattern COMMENT = Pattern.compile("(?ms)^\\s*/\\*.*?\\*/|^\\s*//.*?$");
  private static final Pattern LITERAL = Pattern.compile("(?s)\"\"\".*?\"\"\"|\"[^\"\\n]*\"");
  private static final Pattern MESSAGE_TABLE =
      Pattern.compile(
          "\\b(from|join|into|update)\\s+(message_group|inbox|held_message|deferred_message|unordered_message|attempt|effect|group_history)\\b");
  private static final Pattern ENGINE_CLASS =
      Pattern.compile("dev\\.lanekeeper\\.(engine|core)(\\.[a-z]+)*\\.[A-Z]\\w*");

  /** The methods of components with which telemetry reads their state. */
  private static final Set<String> GETTERS =
      Set.of(
          "BrokerWatch.missing",
          "ConsumerNames.groupOf",
          "DeadLetterWatch.count",
          "Deferrals.backlog",
          "FailureRun.errors",
          "FailureRun.hasApplied",
          "FailureRun.isFailing",
          "FailureRun.isSuspect",
          "Gate.has",
          "Gate.state",
          "HandlerWatchdog.hanging",
          "TimeSource.nanoTime");

  @ArchTest
  static final ArchRule processorLoadOfTheJvmIsLeftToTheApplication =
      noClasses()
          .should()
          .accessTargetWhere(target(nameMatching("get(System|Process)?CpuLoad")))
          .because("each call ends the period that all callers in the JVM measure");

  @ArchTest
  static void sqlOnMessageTablesIsInAStorePackage(JavaClasses unused) {
    assertThat(
            sources(
                "core",
                "outbox",
                "engine",
                "common",
                "program",
                ".",
                "spring-boot-starter",
                "test-kit"))
        .filteredOn(file -> !file.toString().replace('\\', '/').contains("/store/"))
        .filteredOn(file ->
            LITERAL
                .matcher(code(file))
                .results()
                .anyMatch(literal -> MESSAGE_TABLE.matcher(literal.group()).find()))
        .map(file -> file.getFileName().toString())
        .isEmpty();
  }

  /** Telemetry calls only values, static functions with a result, and known getters. */
  @ArchTest
  static void telemetryChangesNothing(JavaClasses classes) {
    assertThat(
            classes.stream()
                .filter(type -> type.getPackageName().equals(TELEMETRY))
                .flatMap(type ->
                    Stream.concat(
                        type.getMethodCallsFromSelf().stream()
                            .map(call -> call.getTarget().resolveMember()),
                        type.getMethodReferencesFromSelf().stream()
                            .map(reference -> reference.getTarget().resolveMember())))
                .flatMap(Optional::stream)
                .filter(method ->
                    isInLibrary(method.getOwner())
                        && !method.getOwner().getPackageName().equals(TELEMETRY))
                .filter(method -> !isPure(method))
                .map(method -> method.getOwner().getSimpleName() + "." + method.getName()))
        .isSubsetOf(GETTERS);
  }

  private static boolean isInLibrary(JavaClass type) {
    return ENGINE_CLASS.matcher(type.getName()).lookingAt();
  }

  private static boolean isPure(JavaMethod method) {
    JavaClass owner = method.getOwner();
    boolean isValue =
        owner.isRecord() || owner.isEnum() || (owner.isInterface() && owner.reflect().isSealed());
    boolean usesDatabase =
        owner.getDirectDependenciesFromSelf().stream()
            .anyMatch(use ->
                use.getTargetClass().getName().matches("org\\.jdbi\\.v3\\.core\\.(Jdbi|Handle)"));
    return !method.getRawReturnType().isEquivalentTo(void.class)
        && !usesDatabase
        && (isValue || method.getModifiers().contains(JavaModifier.STATIC));
  }

  /** A listener has no result, and only telemetry implements it, so none can steer the engine. */
  @ArchTest
  static void listenersOnlyObserve(JavaClasses classes) {
    assertThat(
            classes.stream()
                .filter(type ->
                    isInLibrary(type)
                        && type.isInterface()
                        && type.getSimpleName().endsWith("Listener")))
        .isNotEmpty()
        .allSatisfy(listener -> {
          assertThat(listener.getMethods())
              .allMatch(method -> method.getRawReturnType().isEquivalentTo(void.class));
          assertThat(listener.getAllSubclasses())
              // A listener may declare an instance that ignores all events.
              .filteredOn(type -> !type.getEnclosingClass().equals(Optional.of(listener)))
              .allMatch(type ->
                  type.isInterface() || type.getPackageName().matches(TELEMETRY + "|.*\\.testkit"));
        });
  }

  private static List<Path> sources(String... modules) {
    List<Path> files = new ArrayList<>();
    for (String module : modules) {
      try (Stream<Path> tree = Files.walk(Path.of(module, "src/main/java"))) {
        tree.filter(Files::isRegularFile).forEach(files::add);
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
    return files;
  }

  private static String code(Path file) {
    try {
      return COMMENT.matcher(Files.readString(file)).replaceAll("");
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
