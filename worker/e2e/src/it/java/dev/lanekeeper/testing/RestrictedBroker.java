package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.databind.json.JsonMapper;

/**
 * Forwards administrative requests to a real NameServer and broker, but refuses some as the access
 * control of RocketMQ 5.5.1 does. Clients must wait for each response. Thread-safe.
 */
public final class RestrictedBroker implements AutoCloseable {
  public static final int GET_OFFSET = 14;
  public static final int GET_SETTINGS = 26;
  public static final int VIEW_MESSAGE = 33;
  public static final int LIST_GROUPS = 201;
  public static final int RESET_OFFSET = 222;
  public static final int READ_INDEX = 321;

  private static final String HOST = "127.0.0.1";
  private static final Frame REFUSAL =
      new Frame(
          JsonMapper.shared()
              .writeValueAsString(
                  Map.of("code", 16, "remark", "User:shop has no permission to access it")),
          "");

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ServerSocket nameServerPort =
      new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ServerSocket brokerPort = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<String> resetResponses = new CopyOnWriteArrayList<>();
  private final LocalTestBroker broker;
  private final Set<Integer> refusedCodes;

  /** Listens on free ports, and refuses the requests with these codes. */
  public RestrictedBroker(LocalTestBroker broker, Integer... refusedCodes) throws IOException {
    this.broker = broker;
    this.refusedCodes = Set.of(refusedCodes);
    threads.execute(() -> accept(nameServerPort, broker.nameServer()));
    threads.execute(() -> accept(brokerPort, broker.address()));
  }

  public String nameServer() {
    return HOST + ":" + nameServerPort.getLocalPort();
  }

  /** Returns the bodies of the broker's responses to resets. */
  public List<String> resetResponses() {
    return List.copyOf(resetResponses);
  }

  private void accept(ServerSocket port, String target) {
    try {
      while (true) {
        Socket client = port.accept();
        threads.execute(() -> serve(client, URI.create("//" + target)));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void serve(Socket client, URI target) {
    try (client;
        Socket server = new Socket(target.getHost(), target.getPort())) {
      while (true) {
        respond(Frame.read(client), server).write(client);
      }
    } catch (IOException closed) {
      // The client has sent its last request.
    }
  }

  private Frame respond(Frame request, Socket server) throws IOException {
    int code = JsonMapper.shared().readTree(request.header()).path("code").asInt();
    if (refusedCodes.contains(code)) {
      return REFUSAL;
    }
    request.write(server);
    Frame response = Frame.read(server);
    if (code == RESET_OFFSET) {
      resetResponses.add(response.body());
    }
    // Routes must lead here too.
    return new Frame(
        response.header(),
        response.body().replace(broker.address(), HOST + ":" + brokerPort.getLocalPort()));
  }

  @Override
  public void close() throws IOException {
    nameServerPort.close();
    brokerPort.close();
    threads.shutdown();
  }

  /** A request or response, with one character for each byte. */
  private record Frame(String header, String body) {
    static Frame read(Socket socket) throws IOException {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      int length = in.readInt() - Integer.BYTES;
      int headerLength = in.readInt();
      String content = new String(in.readNBytes(length), ISO_8859_1);
      return new Frame(content.substring(0, headerLength), content.substring(headerLength));
    }

    void write(Socket socket) throws IOException {
      byte[] content = (header + body).getBytes(ISO_8859_1);
      socket
          .getOutputStream()
          .write(
              ByteBuffer.allocate(2 * Integer.BYTES + content.length)
                  .putInt(Integer.BYTES + content.length)
                  .putInt(header.length())
                  .put(content)
                  .array());
    }
  }
}
