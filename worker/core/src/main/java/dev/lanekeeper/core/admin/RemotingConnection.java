package dev.lanekeeper.core.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.settings.ConnectionAdvice;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * A connection to a NameServer or broker over RocketMQ's remoting protocol, which has the
 * administrative requests that gRPC lacks. A frame consists of its length, the header's length, a
 * JSON header and a body (see {@code RemotingCommand} in RocketMQ 5.5.0). Requests are sequential.
 * Not thread-safe.
 */
public final class RemotingConnection implements AutoCloseable {
  /** The maximum frame length in bytes, as in RocketMQ's {@code NettySystemConfig}. */
  private static final int MAX_FRAME = 16 << 20;

  /** Accepts unquoted JSON keys, because NameServers write numeric map keys without quotes. */
  private static final JsonTrees JSON =
      new JsonTrees(
          JsonFactory.builder().enable(JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES).build());

  private final Socket socket;
  private final Signer signer;
  private int requestId;

  /** Returns the fields of a request with those that authenticate it. */
  interface Signer {
    Map<String, String> sign(Map<String, String> fields, byte[] body);
  }

  /**
   * Opens the connection.
   *
   * @param timeout the timeout for connecting and for each response
   * @param signer signs the fields of each request
   */
  RemotingConnection(Endpoints.Address address, Duration timeout, Tls tls, Signer signer)
      throws IOException {
    this.signer = signer;
    this.socket = tls.isEnabled() ? tls.context().getSocketFactory().createSocket() : new Socket();
    int millis = (int) timeout.toMillis();
    try {
      String host = address.host().replaceAll("[\\[\\]]", "");
      socket.connect(new InetSocketAddress(host, address.port()), millis);
      socket.setSoTimeout(millis);
      if (socket instanceof SSLSocket encrypted) {
        handshake(encrypted);
      }
    } catch (IOException unreachable) {
      socket.close();
      throw unreachable;
    }
  }

  private static void handshake(SSLSocket socket) throws IOException {
    try {
      socket.startHandshake();
    } catch (IOException failure) {
      List<Throwable> causes = Causes.of(failure);
      String reason = causes.getLast().getMessage();
      throw new IOException(
          ClientFailure.of(failure) == ClientFailure.UNTRUSTED
              ? "its certificate is not trusted (" + reason + ConnectionAdvice.CHECK_AUTHORITY
              : "the TLS handshake failed ("
                  + reason
                  + "); "
                  + ConnectionAdvice.TLS_MAY_BE_UNSUPPORTED,
          failure);
    }
  }

  /**
   * A server's response.
   *
   * @param code 0 on success
   * @param version the ordinal of the server's {@code MQVersion}
   * @param remark the error message
   * @param fields the custom header fields
   * @param body the payload, possibly empty
   */
  public record Response(int code, int version, String remark, JsonNode fields, byte[] body) {

    public JsonNode json() throws IOException {
      return parse(body);
    }
  }

  /** Sends a request and waits for its response. */
  public Response request(int code, Map<String, String> fields) throws IOException {
    return request(code, fields, new byte[0]);
  }

  Response request(int code, Map<String, String> fields, byte[] body) throws IOException {
    requestId++;

    byte[] header =
        JSON.bytes(
            JsonNodeFactory.instance
                .objectNode()
                .put("code", code)
                .put("language", "OTHER")
                .put("version", 0)
                .put("opaque", requestId)
                .put("flag", 0)
                .set("extFields", JsonTrees.object(signer.sign(fields, body))));
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    out.writeInt(4 + header.length + body.length);
    out.writeInt(header.length);
    out.write(header);
    out.write(body);
    out.flush();
    try {
      return read(new DataInputStream(socket.getInputStream()));
    } catch (EOFException | SocketException closed) {
      boolean mayNeedTls = requestId == 1 && !(socket instanceof SSLSocket);
      throw new IOException(
          "the server has closed the connection"
              + (mayNeedTls ? ConnectionAdvice.TLS_MAY_BE_REQUIRED.toString() : ""),
          closed);
    }
  }

  private static Response read(DataInputStream in) throws IOException {
    int length = in.readInt();
    // The header's length has three bytes, after one byte that identifies the header's encoding.
    int headerLength = in.readInt() & 0xFFFFFF;
    if (length > MAX_FRAME || headerLength > length - 4) {
      throw new IOException("this is not RocketMQ's remoting protocol");
    }
    JsonNode header = parse(readExactly(in, headerLength));
    byte[] body = readExactly(in, length - 4 - headerLength);
    return new Response(
        header.path("code").asInt(-1),
        header.path("version").asInt(0),
        header.path("remark").asString(""),
        header.path("extFields"),
        body);
  }

  private static byte[] readExactly(DataInputStream in, int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new IOException("the connection was closed in the middle of a response");
    }
    return bytes;
  }

  private static JsonNode parse(byte[] json) throws IOException {
    try {
      return JSON.read(json);
    } catch (JacksonException malformed) {
      throw new IOException("no JSON in the answer: " + new String(json, UTF_8), malformed);
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
