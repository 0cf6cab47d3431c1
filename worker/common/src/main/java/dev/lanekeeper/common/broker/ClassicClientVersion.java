package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the application's classic RocketMQ client without loading its classes. Stateless. */
public final class ClassicClientVersion {
  private static final List<String> PARTS =
      List.of("rocketmq-client", "rocketmq-common", "rocketmq-remoting");
  private static final Pattern TOO_OLD = Pattern.compile("([0-4]|5\\.[01])\\..*");
  private static final String RECOMMENDED = "5.3.2";
  private static final String RECOMMENDED_SPRING = "2.3.6";

  private ClassicClientVersion() {}

  /** Throws a {@link ProgramException} if the client is too old, or mixed from several versions. */
  public static void requireSupported(ClassLoader loader) {
    Map<String, String> versions = new TreeMap<>();
    PARTS.forEach(
        part -> versionOf(loader, part).ifPresent(version -> versions.put(part, version)));
    if (Set.copyOf(versions.values()).size() > 1
        || versions.values().stream().anyMatch(TOO_OLD.asMatchPredicate())) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "RocketMQ's classic client must have one version, 5.2 or newer, but the class path has "
              + versions
              + ". Add these lines to <dependencyManagement> in your own pom.xml, where they overrule"
              + " imported BOMs such as Spring Cloud Alibaba's, and remove other versions of them:"
              + dependency("rocketmq-spring-boot-starter", RECOMMENDED_SPRING)
              + Stream.concat(PARTS.stream(), Stream.of("rocketmq-acl"))
                  .map(part -> dependency(part, RECOMMENDED))
                  .collect(Collectors.joining()));
    }
  }

  private static String dependency(String artifact, String version) {
    return "\n<dependency><groupId>org.apache.rocketmq</groupId><artifactId>"
        + artifact
        + "</artifactId><version>"
        + version
        + "</version></dependency>";
  }

  /** Returns empty for a repackaged client, whose version is unknown. */
  private static Optional<String> versionOf(ClassLoader loader, String artifact) {
    Properties pom = new Properties();
    try (InputStream file =
        loader.getResourceAsStream(
            "META-INF/maven/org.apache.rocketmq/" + artifact + "/pom.properties")) {
      if (file != null) {
        pom.load(file);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return Optional.ofNullable(pom.getProperty("version"));
  }
}
