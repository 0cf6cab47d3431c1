package dev.lanekeeper.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.producer.Producer;

/**
 * The peer of the producer tool: sends each line of a ledger as it is, with no checks and no
 * checkpoint.
 */
final class SendLoop {
  private static final Pattern ORDER = Pattern.compile("ORD-\\d+");

  private SendLoop() {}

  /** Takes the endpoints, the topic and a CSV file with a header. */
  public static void main(String[] arguments) throws IOException, ClientException {
    ClientServiceProvider client = ClientServiceProvider.loadService();
    try (Producer producer =
            client
                .newProducerBuilder()
                .setClientConfiguration(
                    ClientConfiguration.newBuilder()
                        .setEndpoints(arguments[0])
                        .enableSsl(false)
                        .setRequestTimeout(Duration.ofSeconds(30))
                        .build())
                .build();
        BufferedReader lines = Files.newBufferedReader(Path.of(arguments[2]))) {
      long number = 0;
      lines.readLine();
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String order = ORDER.matcher(line).results().findFirst().orElseThrow().group();
        producer.send(
            client
                .newMessageBuilder()
                .setTopic(arguments[1])
                .setMessageGroup(order)
                .setKeys(order + ":" + ++number)
                .setTag("add")
                .setBody(line.getBytes(UTF_8))
                .build());
      }
    }
    System.exit(0); // Threads of the client would delay the end.
  }
}
