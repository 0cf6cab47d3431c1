package dev.lanekeeper.program.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.program.PrivateFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.h2.tools.Server;

/**
 * Gives operator commands access to an embedded H2 database while its worker runs. The worker
 * serves it on a free loopback port, protected by a random token. The port and the token are
 * written to an access file next to the database. Only the file's owner can read it (ops/adr/0005).
 */
public final class EmbeddedServer implements AutoCloseable {
  private static final int TOKEN_BYTES = 32;
  private static final int PROBE_TIMEOUT_MILLIS = 1000;
  private static final String TCP_PREFIX = "jdbc:h2:tcp://127.0.0.1:";
  private static final Pattern URL =
      Pattern.compile(
          Pattern.quote(TCP_PREFIX)
              + String.format(Locale.ROOT, "\\d+/(\\p{XDigit}{%d})", 2 * TOKEN_BYTES));

  private final Server server;
  private final Path accessFile;
  private final String token;

  private EmbeddedServer(Server server, Path accessFile, String token) {
    this.server = server;
    this.accessFile = accessFile;
    this.token = token;
  }

  /**
   * Serves the database file that this process has open; returns empty for an in-memory database.
   *
   * @throws ProgramException if the port or the access file cannot be opened
   */
  static Optional<EmbeddedServer> start(HikariDataSource pool, SerialConnections connections) {
    return H2Url.path(pool.getJdbcUrl()).map(database -> start(database, pool, connections));
  }

  private static EmbeddedServer start(
      Path database, HikariDataSource pool, SerialConnections connections) {
    byte[] random = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(random);
    String token = HexFormat.of().formatHex(random);
    Path accessFile = accessFile(database);
    try (Connection connection = pool.getConnection()) {
      DoorTurns.create(token, connections, connection);
      Server server =
          Server.createTcpServer(
                  "-tcpPort", "0", "-tcpDaemon", "-ifExists", "-key", token, "file:" + database)
              .start();
      write(accessFile, server.getPort() + "\n" + token + "\n");
      return new EmbeddedServer(server, accessFile, token);
    } catch (SQLException | IOException failure) {
      throw new ProgramException(
          ErrorCategory.IO,
          "cannot open the database for operator commands, with the access file "
              + accessFile
              + ": "
              + failure.getMessage(),
          failure);
    }
  }

  /** Returns the URL of the server of a running worker; empty when none runs. */
  public static Optional<String> find(String url) {
    return H2Url.path(url)
        .map(EmbeddedServer::accessFile)
        .filter(Files::exists)
        .flatMap(EmbeddedServer::read);
  }

  /** Returns the token if the URL points to an embedded server. */
  static Optional<String> token(String url) {
    Matcher matcher = URL.matcher(url);
    return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  /** Returns whether the URL points to the server of a worker that has stopped. */
  static boolean hasStopped(String url) {
    return token(url).isPresent()
        && !isListening(Integer.parseInt(url.substring(TCP_PREFIX.length(), url.lastIndexOf('/'))));
  }

  private static Optional<String> read(Path accessFile) {
    try {
      List<String> lines = Files.readAllLines(accessFile, UTF_8);
      int port = Integer.parseInt(lines.get(0));
      // A killed worker leaves a stale access file behind.
      return isListening(port)
          ? Optional.of(TCP_PREFIX + port + "/" + lines.get(1))
          : Optional.empty();
    } catch (IOException | IndexOutOfBoundsException | NumberFormatException unreadable) {
      throw new ProgramException(
          ErrorCategory.IO,
          "cannot read "
              + accessFile
              + "; run this command as the worker's user, or stop the worker",
          unreadable);
    }
  }

  private static boolean isListening(int port) {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PROBE_TIMEOUT_MILLIS);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  private static void write(Path accessFile, String text) throws IOException {
    Files.deleteIfExists(accessFile);
    PrivateFiles.open(accessFile, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE).close();
    Files.writeString(accessFile, text);
  }

  private static Path accessFile(Path database) {
    return database.resolveSibling(database.getFileName() + ".door");
  }

  @Override
  public void close() {
    server.stop();
    DoorTurns.forget(token);
    try {
      Files.deleteIfExists(accessFile);
    } catch (IOException failure) {
      throw new ProgramException(ErrorCategory.IO, "cannot remove " + accessFile, failure);
    }
  }
}
