package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.client.java.misc.MetadataUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies that our subclasses of RocketMQ's gRPC client still override its methods. If another
 * version changes a signature, the JVM silently runs the client's own method, which can break the
 * order. A changed meaning cannot be found this way. Stateless.
 */
public final class ClientOverrides {
  private static final Logger log = LoggerFactory.getLogger(ClientOverrides.class);

  static final String TESTED_VERSION = "5.2.2";
  static final String PACKAGE = "org.apache.rocketmq.client.java.impl.";

  /**
   * The methods that each subclass and its nested classes override. Class files do not record
   * {@code @Override}, so {@code ClientOverridesTest} keeps this list complete.
   */
  static final Map<String, Set<String>> EXPECTED =
      Map.of(
          "consumer.OrderedPushConsumer",
          Set.of(
              "getLongPollingTimeout",
              "getReceiveBatchSize",
              "getSettings",
              "isFifo",
              "onTopicRouteDataFetched",
              "receiveMessage",
              "shutDown",
              "sync",
              "toProtobuf"),
          "consumer.OrderedSimpleConsumer",
          Set.of(
              "getSettings",
              "onTopicRouteDataFetched",
              "receiveMessage",
              "sync",
              "toProtobuf",
              "updateSubscriptionLoadBalancer"),
          "producer.OrderedProducer",
          Set.of("onTopicRouteDataFetched"));

  private ClientOverrides() {}

  /**
   * Checks the client on the class path, unless it has the tested version.
   *
   * @throws ProgramException if an override no longer applies
   */
  public static void verify() {
    String version = MetadataUtils.getVersion();
    if (version.equals(TESTED_VERSION)) {
      return;
    }
    List<String> lost =
        EXPECTED.entrySet().stream()
            .flatMap(entry -> lostOverrides(entry.getKey(), entry.getValue()))
            .sorted()
            .toList();
    if (!lost.isEmpty()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "rocketmq-client-java %s has changed what Lanekeeper overrides in %s; declare version %s in the application's dependency management",
              version,
              String.join(", ", lost),
              TESTED_VERSION));
    }
    log.warn(
        "rocketmq-client-java {} is not tested with Lanekeeper; prefer version {}",
        version,
        TESTED_VERSION);
  }

  private static Stream<String> lostOverrides(String subclass, Set<String> expected) {
    try {
      Set<String> actual = overridesOf(subclass);
      return expected.stream()
          .filter(name -> !actual.contains(name))
          .map(name -> subclass + "." + name);
    } catch (ClassNotFoundException | LinkageError incompatible) {
      return Stream.of(subclass + " (" + incompatible + ")");
    }
  }

  /** Returns the names of the client's methods that a class or its nested classes override. */
  static Set<String> overridesOf(String subclass) throws ClassNotFoundException {
    Class<?> type =
        Class.forName(PACKAGE + subclass, false, ClientOverrides.class.getClassLoader());
    return Stream.of(type.getNestMembers())
        .flatMap(member -> Stream.of(member.getDeclaredMethods()))
        .filter(method -> !method.isSynthetic() && overrides(method))
        .map(Method::getName)
        .collect(Collectors.toSet());
  }

  /** Compares with the nearest declaration. For the JVM, the return type must be the same too. */
  private static boolean overrides(Method own) {
    return Stream.<Class<?>>iterate(
            own.getDeclaringClass().getSuperclass(), Objects::nonNull, Class::getSuperclass)
        .filter(type -> type.getName().startsWith(PACKAGE))
        .flatMap(type -> methodsLike(own, type))
        .filter(inherited -> !inherited.isSynthetic())
        .findFirst()
        .filter(inherited -> (inherited.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0)
        .filter(inherited ->
            methodsLike(own, own.getDeclaringClass())
                .map(Method::getReturnType)
                .anyMatch(inherited.getReturnType()::equals))
        .isPresent();
  }

  /** Returns the methods of a class that have the same name and parameters, including bridges. */
  private static Stream<Method> methodsLike(Method method, Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .filter(other -> other.getName().equals(method.getName()))
        .filter(other -> Arrays.equals(other.getParameterTypes(), method.getParameterTypes()));
  }
}
