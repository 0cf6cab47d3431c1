package dev.lanekeeper.testing;

import java.util.Optional;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Injects the broker selected by {@code -Dlanekeeper.broker}: {@code local} or {@code
 * testcontainers}. The latter skips the tests if Docker or the image is unavailable. All test
 * classes of a JVM share one broker, whose description is printed.
 */
public final class BrokerExtension
    implements BeforeAllCallback, ExecutionCondition, ParameterResolver {
  private static final String KIND = System.getProperty("lanekeeper.broker", "local");

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    Optional<String> reason =
        KIND.equals("testcontainers") ? ContainerTestBroker.reasonToSkip() : Optional.empty();
    return reason
        .map(ConditionEvaluationResult::disabled)
        .orElse(ConditionEvaluationResult.enabled("broker: " + KIND));
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    broker();
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestBroker.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return broker();
  }

  private static TestBroker broker() {
    return Shared.BROKER;
  }

  /** Starts the broker on first use. */
  private static final class Shared {
    private static final TestBroker BROKER = start();

    private static TestBroker start() {
      TestBroker broker =
          KIND.equals("testcontainers") ? ContainerTestBroker.start() : LocalTestBroker.start();
      Runtime.getRuntime().addShutdownHook(new Thread(broker::close));
      System.out.println("integration tests run on: " + broker);
      return broker;
    }
  }
}
