package dev.lanekeeper.spring.autoconfigure;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Stops the start on an unsupported version of Spring Boot. It is an initializer, because versions
 * before 2.7 would silently skip the auto-configuration. Stateless.
 */
final class BootVersionCheck
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  @Override
  public void initialize(ConfigurableApplicationContext context) {
    if (context.getEnvironment().getProperty("lanekeeper.enabled", Boolean.class, true)) {
      check(SpringBootVersion.getVersion());
    }
  }

  static void check(@Nullable String version) {
    if (version != null && version.matches("([12]|3\\.[0-4])\\..*")) {
      throw new SetupException(
          "Lanekeeper's starter does not support Spring Boot "
              + version
              + "; it needs 3.5 or later.",
          "Upgrade Spring Boot, or run your handler in worker.jar.");
    }
  }
}
