package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.SettingName;
import java.lang.module.ModuleDescriptor;
import java.time.Duration;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientConfigurationBuilder;

/** The connection that a {@link ClientConfiguration} describes. Immutable. */
record ConfiguredBroker(Endpoints endpoints, ClientConfiguration clientConfiguration)
    implements BrokerConnection {
  /** Refuses a client that is older than the tested one, and so lacks methods that we call. */
  static void requireSupportedClient(String version) {
    if (version.matches("\\d+\\.\\d+\\.\\d+.*")
        && ModuleDescriptor.Version.parse(version)
                .compareTo(ModuleDescriptor.Version.parse(ClientOverrides.TESTED_VERSION))
            < 0) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "rocketmq-client-java "
              + version
              + " is on the class path; declare version "
              + ClientOverrides.TESTED_VERSION
              + " in the application's dependency management");
    }
  }

  static ConfiguredBroker of(ClientConfiguration configuration) {
    Tls tls = tlsOf(configuration).validated();
    ClientConfigurationBuilder copy =
        ClientConfiguration.newBuilder()
            .setEndpoints(configuration.getEndpoints())
            .setNamespace(configuration.getNamespace())
            .enableSsl(tls.isEnabled())
            .setRequestTimeout(configuration.getRequestTimeout())
            .enableVirtualThreads(configuration.isVirtualThreadsEnabled())
            .setClientProperties(configuration.getClientProperties())
            // Disable the RocketMQ client's startup retries, whose errors hide the original cause
            // (rocketmq-clients#1133).
            .setMaxStartupAttempts(1);
    configuration.getCredentialsProvider().ifPresent(copy::setCredentialProvider);
    return new ConfiguredBroker(tls.servers(), copy.build());
  }

  private static Tls tlsOf(ClientConfiguration configuration) {
    try {
      return Tls.of(configuration);
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          Phrase.format("%s: %s", SettingName.ENDPOINTS, invalid.getMessage()),
          invalid);
    }
  }

  @Override
  public boolean tls() {
    return clientConfiguration.isSslEnabled();
  }

  @Override
  public Duration requestTimeout() {
    return clientConfiguration.getRequestTimeout();
  }

  @Override
  public boolean hasCredentials() {
    return clientConfiguration.getCredentialsProvider().isPresent();
  }
}
