package dev.lanekeeper.program.broker;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.broker.TlsDecision;
import dev.lanekeeper.common.settings.OpenDecisions;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.common.settings.SettingLine;
import dev.lanekeeper.program.help.InSection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientConfigurationBuilder;
import org.apache.rocketmq.client.apis.SessionCredentialsProvider;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The picocli mixin for the connection to RocketMQ. Credentials are not options and are never
 * printed. They come from {@code LANEKEEPER_ACCESS_KEY} and {@code LANEKEEPER_SECRET_KEY}, or from
 * the files named by the same variables with the suffix {@code _FILE}.
 */
@InSection(Section.BROKER)
public final class BrokerOptions implements BrokerConnection {
  /** The help text of {@code --tls-ca}. */
  public static final String TLS_CA_DESCRIPTION =
      "A PEM file with the certificates of the RocketMQ servers, or of their authority. It turns TLS on, and other servers are refused. Host names are not compared. Default: the certificates that the JVM trusts, which must name the host.";

  /** The help text of {@code --tls-verify}. */
  public static final String TLS_VERIFY_DESCRIPTION =
      "Refuse a server whose certificate is not trusted. With --no-tls-verify, TLS hides the content, but does not prove who answers. Default: on, except for servers on loopback without --tls-ca.";

  @Option(
      names = "--endpoints",
      paramLabel = "HOST:PORT",
      converter = EndpointsConverter.class,
      defaultValue = "127.0.0.1:8081",
      description =
          "The address of the RocketMQ proxy. Separate several addresses with semicolons: IP:PORT;IP:PORT. Default: ${DEFAULT-VALUE}.")
  private Endpoints endpoints = Endpoints.parse("127.0.0.1:8081");

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description =
          "The namespace of the topic and the consumer group at a hosted service, such as the id of a serverless ApsaraMQ instance. In pull mode, the namespace of the classic client: with prod, the topic orders is prod%%orders at the brokers. Default: none.")
  @InSection(Section.RARE)
  private @Nullable String namespace;

  @Option(
      names = "--tls",
      negatable = true,
      fallbackValue = "true",
      description =
          "Encrypt all connections to RocketMQ. Default: off if the address of the proxy is localhost, 127.x.x.x or [::1], otherwise on.")
  private @Nullable Boolean tls;

  @Option(names = "--tls-ca", paramLabel = "FILE", description = TLS_CA_DESCRIPTION)
  private @Nullable Path tlsCa;

  @Option(
      names = "--tls-verify",
      negatable = true,
      fallbackValue = "true",
      description = TLS_VERIFY_DESCRIPTION)
  private @Nullable Boolean tlsVerify;

  @Option(
      names = "--request-timeout",
      paramLabel = "DURATION",
      defaultValue = "3s",
      description =
          "How long to wait for a response from the proxy. Increase it on a slow network. A worker in push mode then takes longer to stop. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private Duration requestTimeout = Duration.ofSeconds(3);

  @Option(
      names = "--client-log-dir",
      paramLabel = "DIR",
      description =
          "The directory for the RocketMQ client's own log, which takes up to 40 MB. In a container, use a volume to keep the log. If the directory is not writable, the client does not log. Default: a directory of this user in the system's temporary directory.")
  @InSection(Section.RARE)
  private @Nullable Path clientLogDir;

  @Option(
      names = "--client-log-level",
      paramLabel = "LEVEL",
      defaultValue = "warn",
      description =
          "What the RocketMQ client logs: off, error, warn, info or debug. Only debug shows complete stack traces. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private ClientLogLevel clientLogLevel = ClientLogLevel.WARN;

  @Override
  public Endpoints endpoints() {
    return endpoints;
  }

  public Optional<String> namespace() {
    return Optional.ofNullable(namespace).filter(name -> !name.isBlank());
  }

  /**
   * Returns the endpoints and the namespace, which together identify the RocketMQ service. The
   * endpoints alone do not, because instances of a hosted service can share them.
   */
  public String destination() {
    return endpoints + namespace().map(name -> "/" + name).orElse("");
  }

  @Override
  public boolean tls() {
    return tls == null
        ? tlsCa != null || Boolean.TRUE.equals(tlsVerify) || !endpoints.areLoopback()
        : tls;
  }

  /**
   * Returns the protection of connections to the proxy.
   *
   * @throws ProgramException if the options contradict each other
   */
  public Tls protection() {
    return new Tls(tls(), Optional.ofNullable(tlsCa), Optional.ofNullable(tlsVerify), endpoints);
  }

  /**
   * Contacts the servers without credentials, unless the options say whom to trust.
   *
   * @throws ProgramException if the user has to decide how to connect to them
   */
  public void requireTlsDecision(Endpoints servers) {
    new OpenDecisions(
            TlsDecision.find(protection().to(servers)).stream().toList(), SettingLine.COMMAND_LINE)
        .requireNone();
  }

  @Override
  public Duration requestTimeout() {
    return requestTimeout;
  }

  /** Returns {@link #clientConfiguration(Map)} for the environment of this process. */
  @Override
  public ClientConfiguration clientConfiguration() {
    return clientConfiguration(System.getenv());
  }

  /**
   * Returns the client configuration, and configures the client's log. Call this before using any
   * other class of the client, because they open the log when they load.
   *
   * @param environment the variables with the credentials
   * @throws ProgramException if the credentials are incomplete or unreadable
   */
  public ClientConfiguration clientConfiguration(Map<String, String> environment) {
    ClientLog.configure(clientLogDir, clientLogLevel);

    ClientConfigurationBuilder builder =
        ClientConfiguration.newBuilder()
            .setEndpoints(endpoints.toString())
            .setNamespace(namespace().orElse(""))
            .setRequestTimeout(requestTimeout)
            // If the client retries its startup, the error of the retry hides the original cause
            // (rocketmq-clients#1133).
            .setMaxStartupAttempts(1);
    CurrentCredentials.of(environment, System::nanoTime).ifPresent(builder::setCredentialProvider);
    protection().validated().applyTo(builder);
    return builder.build();
  }

  /**
   * Returns whether the environment of this process has credentials to sign requests.
   *
   * @throws ProgramException if the credentials are incomplete or unreadable
   */
  @Override
  public boolean hasCredentials() {
    return CurrentCredentials.of(System.getenv(), System::nanoTime).isPresent();
  }

  /**
   * Validates the credentials without contacting a server.
   *
   * @throws ProgramException if the credentials are incomplete or unreadable
   */
  public static void checkCredentials(Map<String, String> environment) {
    CurrentCredentials.of(environment, System::nanoTime);
  }

  /**
   * Combines the addresses of NameServers with the credentials from the environment, which are also
   * used for the RocketMQ proxy.
   *
   * @throws ProgramException if the credentials are incomplete or unreadable
   */
  public static NameServers nameServers(
      Endpoints endpoints, Tls tls, Map<String, String> environment) {
    return new NameServers(
        endpoints,
        CurrentCredentials.of(environment, System::nanoTime)
            .map(SessionCredentialsProvider.class::cast),
        tls.validated(),
        "");
  }
}
