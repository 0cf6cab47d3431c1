package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stages a copy of the checkout, and runs projects that get Lanekeeper only from the result. */
@Tag("long")
class ReleaseIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final List<String> JARS =
      List.of(
          "api",
          "common",
          "outbox",
          "core",
          "engine",
          "pull",
          "test-kit",
          "spring-boot-starter",
          "pull-spring-boot-starter",
          "worker",
          "producer-tool");

  @TempDir static Path folder = Path.of("");

  @BeforeAll
  static void stage() throws Exception {
    Path checkout = folder.resolve("checkout");
    for (Path file : Checkout.files("")) {
      Path copy = checkout.resolve(Checkout.ROOT.relativize(file));
      Files.createDirectories(copy.getParent());
      Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
    }
    Tool.at(checkout.resolve("ops/release")).run(folder, repository().toString());

    // Maven's cache lends its other libraries, but no Lanekeeper that was installed there.
    Path cache = Files.createDirectories(folder.resolve("cache"));
    try (Stream<Path> groups =
        Files.list(Path.of(System.getProperty("user.home"), ".m2", "repository"))) {
      for (Path group : groups.filter(group -> !group.endsWith("dev")).toList()) {
        Files.createSymbolicLink(cache.resolve(group.getFileName()), group);
      }
    }
  }

  @Test
  void everyJarHasSourcesJavadocAModuleNameAndACleanPom() throws Exception {
    try (Stream<Path> modules = Files.list(repository().resolve("dev/lanekeeper"))) {
      assertThat(modules.map(it -> it.getFileName().toString().replace("lanekeeper-", "")))
          .containsExactlyInAnyOrderElementsOf(
              Stream.concat(JARS.stream(), Stream.of("bom")).toList());
    }
    for (String module : JARS) {
      assertThat(staged(module, "-sources.jar")).exists();
      assertThat(staged(module, "-javadoc.jar")).exists();
      assertThat(Files.readString(staged(module, ".pom")))
          .contains("<name>", "<description>")
          .doesNotContain("<parent>", "<build>", "<profiles>", "<scope>test", "${");
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(staged(module, ".jar")));
      assertThat(staged(module, ".jar.sha256")).hasContent(HexFormat.of().formatHex(digest));
      try (JarFile jar = new JarFile(staged(module, ".jar").toFile())) {
        assertThat(jar.getManifest().getMainAttributes().getValue("Automatic-Module-Name"))
            .startsWith("dev.lanekeeper.")
            .doesNotContain("unpublished");
      }
    }
  }

  @Test
  void programsRun() throws Exception {
    for (String program : List.of("worker", "producer-tool")) {
      try (JavaProcess process = java("-jar", staged(program, ".jar").toString(), "--version")) {
        assertThat(process.await(TIMEOUT).stdout().strip()).endsWith(" " + Checkout.version());
      }
    }
  }

  @Test
  void projectWithTheLibraryAppliesMessages() throws Exception {
    Path target = build("worker/samples/embedded");
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    database.execute("create table step (number serial, owner text, name text)");
    try (LocalTestBroker broker = LocalTestBroker.startWith()) {
      broker.createTopic("steps", 1);
      broker.createGroup("step-log", true);
      try (Sender sender = new Sender(broker.endpoints(), "steps")) {
        Stream.of("1", "1", "2").forEach(step -> sender.sendPlain("order", step, step));
      }
      String jar = target.resolve("embedded.jar").toString();

      try (JavaProcess steps = java("-jar", jar, database.url(), broker.endpoints())) {
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() ->
                assertThat(database.query("select name from step order by number"))
                    .as(steps::stderr)
                    .containsExactly("1", "2"));
      }
    }
    assertThat(database.query("select version from worker")).containsExactly(Checkout.version());
  }

  @Test
  void projectWithTheStarterAppliesMessages() throws Exception {
    Path jar = build("worker/samples/spring-shop").resolve("spring-shop.jar");
    try (LocalTestBroker broker = LocalTestBroker.startWith()) {
      broker.createTopic("shop", 1);
      broker.createGroup("points", true);

      try (JavaProcess shop =
          java("-jar", jar.toString(), "--lanekeeper.endpoints=" + broker.endpoints())) {
        assertThat(shop.await(TIMEOUT).stdout()).contains("points of ada: [30, 45, -30]");
      }
    }
  }

  @Test
  void minimalServiceGetsOnlyWhatPullModeUsesInTheVersionsThatItHasChosen() throws Exception {
    Path target =
        build(
            "ops/benchmark/service",
            "-Dnetty.version=4.1.130.Final",
            "-Dcommons-lang3.version=3.20.0");

    List<String> libraries;
    try (JarFile jar = new JarFile(target.resolve("service.jar").toFile())) {
      libraries =
          jar.stream()
              .map(entry -> entry.getName().replace("BOOT-INF/lib/", ""))
              .filter(name -> name.endsWith(".jar"))
              .toList();
    }
    assertThat(libraries)
        .hasSizeLessThanOrEqualTo(80)
        .contains("commons-lang3-3.20.0.jar")
        .noneMatch(name -> name.matches(".*(beanutils|grpc|rocksdb|quic|mqtt|smtp).*"));
    assertThat(libraries)
        .filteredOn(name -> name.startsWith("netty-"))
        .hasSizeBetween(1, 10)
        .allMatch(name -> name.endsWith("-4.1.130.Final.jar"));
  }

  /** Builds a module outside the checkout, and returns its folder {@code target}. */
  private static Path build(String module, String... options) throws Exception {
    Path source = folder.resolve("checkout").resolve(module);
    Path project = Files.move(source, folder.resolve(source.getFileName()));
    String repositories =
        "<repositories><repository><id>staged</id><url>%s</url></repository></repositories>"
            .formatted(repository().toUri());
    Path pom = project.resolve("pom.xml");
    Files.writeString(
        pom, Files.readString(pom).replace("</project>", repositories + "</project>"));
    Stream<String> command =
        Stream.of("-B", "-q", "package", "-Dmaven.repo.local=" + folder.resolve("cache"));
    Tool.onThePath("mvn", "maven")
        .run(project, Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    return project.resolve("target");
  }

  private static JavaProcess java(String... arguments) {
    return JavaProcess.start(
        folder,
        Map.of(),
        Stream.concat(Stream.of("-Drocketmq.log.root=" + folder), Stream.of(arguments)).toList());
  }

  private static Path repository() {
    return folder.resolve("repository");
  }

  private static Path staged(String module, String suffix) throws IOException {
    String name = "lanekeeper-" + module;
    String version = Checkout.version();
    return repository()
        .resolve(Path.of("dev/lanekeeper", name, version, name + "-" + version + suffix));
  }
}
