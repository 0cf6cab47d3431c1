package dev.lanekeeper.localbroker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Arrays;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Options;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.srvutil.ServerUtil;
import org.apache.rocketmq.tools.command.MQAdminStartup;
import org.apache.rocketmq.tools.command.SubCommand;

/**
 * RocketMQ's mqadmin without its main method, which ends the JVM when an option is unknown, and
 * succeeds when a command fails. Takes standard output while a command runs; for one thread.
 */
final class AdminTool extends MQAdminStartup {
  static {
    initCommand();
  }

  private AdminTool() {}

  /**
   * Runs a command.
   *
   * @param line as it is typed, mqadmin first; nothing in it is quoted
   * @return what it printed
   * @throws Exception when it is refused, or fails
   */
  static String run(String line) throws Exception {
    String[] words = line.split(" +", -1);
    SubCommand command = named(words[1]);
    Options options =
        command.buildCommandlineOptions(ServerUtil.buildCommandlineOptions(new Options()));
    CommandLine arguments =
        new DefaultParser().parse(options, Arrays.copyOfRange(words, 2, words.length));
    if (!arguments.getArgList().isEmpty()) {
      throw new IllegalArgumentException("not understood: " + arguments.getArgList());
    }
    // Not every command reads the option by itself.
    System.setProperty(MixAll.NAMESRV_ADDR_PROPERTY, arguments.getOptionValue('n'));
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream terminal = System.out;
    System.setOut(new PrintStream(printed, true, UTF_8));
    try {
      command.execute(arguments, options, null);
    } finally {
      System.setOut(terminal);
    }
    return printed.toString(UTF_8);
  }

  private static SubCommand named(String name) {
    return SUB_COMMANDS.stream()
        .filter(command -> command.commandName().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("mqadmin has no command " + name));
  }
}
