package dev.lanekeeper.worker.monitor;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import java.util.List;
import org.slf4j.Logger;

/**
 * Configures Logback to write to standard error, unless {@code -Dlogback.configurationFile} is set.
 * Logback discovers this class as a service. The configuration is in code, because parsing an XML
 * file would take longer than a short command runs.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {
  static final String APPENDER = "stderr";

  /**
   * The packages of the worker's libraries and the JDK. Below WARN they are noisy, and can log
   * passwords and bodies. A handler's loggers can have any other name.
   */
  private static final List<String> LIBRARIES =
      List.of(
          "com.google.common",
          "com.mysql",
          "com.sun",
          "gg.jte",
          "io.github.resilience4j",
          "io.grpc",
          "io.javalin",
          "io.micrometer",
          "io.netty",
          "io.opentelemetry",
          "io.prometheus",
          "io.smallrye",
          "java",
          "javax",
          "jdk",
          "org.apache.commons",
          "org.apache.hc",
          "org.apache.rocketmq",
          "org.eclipse.jetty",
          "org.jboss",
          "org.jdbi",
          "org.mariadb",
          "org.postgresql",
          "sun");

  private static final String PATTERN =
      "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0}: %replace(%msg%ids){'[\\r\\n]+', ' '}%n";

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    if (System.getProperty("logback.configurationFile") != null) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    context.getStatusManager().add(new NopStatusListener());

    ConsoleAppender<ILoggingEvent> stderr = new ConsoleAppender<>();
    stderr.setContext(context);
    stderr.setName(APPENDER);
    stderr.setTarget("System.err");
    stderr.setEncoder(plainEncoder(context));
    stderr.start();
    context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(stderr);
    setDefaultLevel(context, Level.INFO);
    // Silence HikariCP, which logs every broken connection with its URL. The worker itself logs an
    // outage once, without passwords.
    context.getLogger("com.zaxxer.hikari").setLevel(Level.OFF);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  private static Encoder<ILoggingEvent> plainEncoder(LoggerContext context) {
    PatternLayout layout = new PatternLayout();
    layout.setContext(context);
    layout.getInstanceConverterMap().put("ids", MessageIdsConverter::new);
    layout.setPattern(PATTERN);
    layout.start();
    LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
    encoder.setContext(context);
    encoder.setLayout(layout);
    encoder.start();
    return encoder;
  }

  static void setDefaultLevel(LoggerContext context, Level level) {
    context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(level);
    Level ofLibraries = level.isGreaterOrEqual(Level.WARN) ? level : Level.WARN;
    LIBRARIES.forEach(name -> context.getLogger(name).setLevel(ofLibraries));
  }
}
