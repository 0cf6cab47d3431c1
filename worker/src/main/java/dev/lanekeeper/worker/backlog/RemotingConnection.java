package dev.lanekeeper.worker.backlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.program.broker.Endpoints;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A connection to a NameServer or broker over RocketMQ's remoting protocol, which has the
 * administrative requests that gRPC lacks. A frame consists of its length, the header's length, a
 * JSON header and a body ({@code RemotingCommand}, 5.5.0). Requests are sequential, unencrypted and
 * unsigned. Not thread-safe.
 */
final class RemotingConnection implements AutoCloseable {
  private static final int MAX_FRAME = 16 << 20; // The servers' limit in NettySystemConfig.
  private static final JsonMapper JSON = JsonMapper.shared();

  private final Socket socket = new Socket();
  private int requests;

  /**
   * Opens the connection.
   *
   * @param limit the timeout for connecting and for each response
   */
  RemotingConnection(Endpoints.Address address, Duration limit) throws IOException {
    int millis = (int) limit.toMillis();
    try {
      String host = address.host().replaceAll("[\\[\\]]", "");
      socket.connect(new InetSocketAddress(host, address.port()), millis);
      socket.setSoTimeout(millis);
    } catch (IOException unreachable) {
      socket.close();
      throw unreachable;
    }
  }

  /**
   * A server's response.
   *
   * @param code 0 on success
   * @param remark the error message
   * @param fields the custom header fields
   * @param body the payload, possibly empty
   */
  record Response(int code, String remark, JsonNode fields, byte[] body) {

    JsonNode json() throws IOException {
      return parse(body);
    }
  }

  /** Sends a request and waits for its response. */
  Response request(int code, Map<String, ?> fields) throws IOException {
    requests++;
    byte[] header =
        JSON.writeValueAsBytes(
            Map.of(
                "code",
                code,
                "language",
                "OTHER",
                "version",
                0,
                "opaque",
                requests,
                "flag",
                0,
                "extFields",
                fields));
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    out.writeInt(4 + header.length);
    out.writeInt(header.length);
    out.write(header);
    out.flush();
    return read(new DataInputStream(socket.getInputStream()));
  }

  private static Response read(DataInputStream in) throws IOException {
    int length = in.readInt();
    int headerLength = in.readInt() & 0xFFFFFF; // The first byte is the header's encoding.
    if (length > MAX_FRAME || headerLength > length - 4) {
      throw new IOException("this is not RocketMQ's remoting protocol");
    }
    JsonNode header = parse(in.readNBytes(headerLength));
    byte[] body = in.readNBytes(length - 4 - headerLength);
    return new Response(
        header.path("code").asInt(-1),
        header.path("remark").asString(""),
        header.path("extFields"),
        body);
  }

  private static JsonNode parse(byte[] json) throws IOException {
    try {
      return JSON.readTree(json);
    } catch (JacksonException malformed) {
      throw new IOException("no JSON in the answer: " + new String(json, UTF_8), malformed);
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
