package dev.lanekeeper.worker.cli;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.settings.HostNames;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.engine.internal.operate.request.RequestClient;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.worker.cli.groups.ConsumerGroupCommand;
import dev.lanekeeper.worker.cli.groups.ConsumerGroupOptions;
import dev.lanekeeper.worker.cli.groups.LocalHandler;
import dev.lanekeeper.worker.cli.groups.LocalHandlerOptions;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.LoginOptions;
import dev.lanekeeper.worker.console.Console;
import dev.lanekeeper.worker.console.ConsoleSettings;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Serves the web console. */
@Command(
    name = "console",
    description = {
      "Serve web pages that show what is stuck, why, and what to do.",
      "",
      "It prints a link that signs you in. The console is a process of its own. You can run it next to any number of workers, and stop it at any time. It shows all consumer groups of the database, or only the one that --group names."
    },
    footer = {
      "  java -jar worker.jar console",
      "  java -jar worker.jar console --db jdbc:postgresql://db/shop --hide-bodies"
    })
final class ConsoleCommand extends ConsumerGroupCommand {
  /**
   * The size of the connection pool, which allows two slow queries, a redrive and two page requests
   * to run concurrently.
   */
  private static final int CONNECTIONS = 5;

  private final List<HandlerProvider> builtIn;

  @Option(
      names = "--http-host",
      paramLabel = "ADDRESS",
      defaultValue = "127.0.0.1",
      description = "The address on which the console listens. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.MONITORING)
  private String host = "127.0.0.1";

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      defaultValue = "9465",
      description = "The port. Use 0 for any free port. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.MONITORING)
  private int port = 9465;

  @Option(
      names = "--public-url",
      paramLabel = "URL",
      description =
          "The address at which a proxy serves the console, such as https://ops.example.com/lanekeeper.")
  @InSection(Section.MONITORING)
  private @Nullable URI publicUrl;

  @Option(
      names = "--hide-bodies",
      fallbackValue = "true",
      description = "Show no payloads, results or responses.")
  @InSection(Section.MONITORING)
  private boolean hidesBodies;

  @Mixin private LoginOptions login = new LoginOptions();
  @Mixin private LocalHandlerOptions local = new LocalHandlerOptions();

  ConsoleCommand(List<HandlerProvider> builtIn) {
    this.builtIn = builtIn;
  }

  @Override
  public Integer call() throws Exception {
    if (publicUrl != null
        && (publicUrl.getHost() == null || !publicUrl.toString().matches("(?i)https?://.*"))) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          HostNames.explain(publicUrl)
              .map(underscore -> "--public-url: " + underscore)
              .orElse("--public-url has to be http://HOST... or https://HOST..."));
    }
    Optional<Login> authentication = login.login(publicUrl != null);
    if (authentication.filter(Login::allowsChanges).isEmpty()) {
      return run(database -> serve(database, authentication, Optional.empty()));
    }
    try (LocalHandler handler = new LocalHandler(spec, local, builtIn)) {
      return run(database ->
          serve(database, authentication, Optional.of(name -> newClient(handler, database, name))));
    }
  }

  private Integer run(ConsumerGroupOptions.DatabaseCallback<Integer> callback) throws Exception {
    return groupOptions.hasExplicitConsumerGroup(spec)
        ? groupOptions.run(CONNECTIONS, callback)
        : groupOptions.runForAll(CONNECTIONS, callback);
  }

  /**
   * Creates the client that submits a consumer group's redrives and replays. The console can
   * execute them itself only for the consumer group of {@code --group}, because the message handler
   * given on its command line may be wrong for the others.
   */
  private RequestClient newClient(LocalHandler handler, Database database, String consumerGroup) {
    if (consumerGroup.equals(consumerGroup())
        || ConsumerNames.groupOf(consumerGroup).equals(consumerGroup())) {
      return handler.newClient(database, consumerGroup);
    }
    return new RequestClient(
        database,
        consumerGroup,
        false,
        () -> {
          throw new ProgramException(
              ErrorCategory.CONFIGURATION,
              "no worker of consumer group "
                  + consumerGroup
                  + " takes requests. Start one, or start the console with --group and the handler options");
        });
  }

  private Integer serve(
      Database database,
      Optional<Login> authentication,
      Optional<Function<String, RequestClient>> clients)
      throws InterruptedException {
    StopSignal stop = new StopSignal();
    stop.install();
    ConsoleSettings settings =
        new ConsoleSettings(
            consumerGroup(),
            !groupOptions.hasExplicitConsumerGroup(spec),
            host,
            port,
            Optional.ofNullable(publicUrl),
            hidesBodies,
            authentication);
    try (Console console = new Console(settings, database, hints(), clients)) {
      out().println("console: " + console.url());
      console.signInUrl().ifPresent(url -> printSignIn(url, authentication));
      out().flush();
      while (!stop.await(5, TimeUnit.SECONDS)) {
        Optional<ProgramException> failure = database.permanentFailure();
        if (failure.isPresent()) {
          throw failure.get();
        }
      }
    }
    return ExitCode.OK.code();
  }

  /**
   * Prints the sign-in link. A generated token goes into the URL fragment, which browsers do not
   * send, so that it stays out of proxy logs.
   */
  private void printSignIn(String url, Optional<Login> authentication) {
    String token =
        login.isTokenNew()
            ? authentication.flatMap(Login::token).map(secret -> "#" + secret).orElse("")
            : "";
    out().println("sign in: " + url + token);
  }
}
