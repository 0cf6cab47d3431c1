package dev.lanekeeper.e2e.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.DoctorReport;
import dev.lanekeeper.testing.MySqlServer;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** URLs with which the bundled driver connects to MySQL, but not as their writers expect. */
@ExtendWith(BrokerExtension.class)
class MySqlUrlIT {

  private static final String LOGIN = "database login";

  private final TestBroker broker;
  private final MySqlServer server = MySqlServer.shared();
  private final String url =
      server.url("mariadb", "urls").replace("user=root", "user=urls&password=s3cret");
  @AutoClose private final Handle administrator = Jdbi.open(server.url("mariadb", ""));

  MySqlUrlIT(TestBroker broker) throws Exception {
    this.broker = broker;
    broker.createTopic("urls", 1);
    broker.createGroup("urls", true);
  }

  @BeforeEach
  void letTheServerCacheTheLogin() {
    administrator.execute("create database if not exists urls");
    administrator.execute("create user if not exists urls identified by 's3cret'");
    administrator.execute("grant all on urls.* to urls");
    Jdbi.open(url + "&allowPublicKeyRetrieval=true").close();
  }

  @Test
  void loginThatWorksOnlyFromTheCacheGetsAWarning() {
    doctor(url).assertFinding("warning", LOGIN, "fails after a restart", "serverSslCert=");

    // Removes the login from the cache, as a restart does.
    administrator.execute("alter user urls identified by 's3cret'");
    doctor(url).assertFinding("unreachable", "database", "RSA public key");
  }

  @Test
  void adviceForMySqlsOwnDriverNamesAKeyStoreThatWorks(@TempDir Path folder) throws Exception {
    String own = url.replace("jdbc:mariadb:", "jdbc:mysql:");
    String options = "sslMode=VERIFY_CA&trustCertificateKeyStoreUrl=file:ca.jks";
    doctor(own + "&sslMode=DISABLED").assertFinding("warning", LOGIN, options);

    administrator.execute("alter user urls identified by 's3cret'");
    doctor(own + "&sslMode=DISABLED").assertFinding("unreachable", "database", options);

    Path keyStore = trustServer(folder.resolve("ca.jks"));
    assertThat(doctor(own + "&" + options.replace("ca.jks", keyStore.toString())).text())
        .contains("database session")
        .doesNotContain(LOGIN);
  }

  private Path trustServer(Path file) throws IOException, GeneralSecurityException {
    String data = administrator.select("select @@datadir").mapTo(String.class).one();
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    try (InputStream in = Files.newInputStream(Path.of(data, "ca.pem"));
        OutputStream out = Files.newOutputStream(file)) {
      store.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
      store.store(out, "changeit".toCharArray());
    }
    return file;
  }

  @Test
  void loginsWithTlsOrWithoutAPasswordGetNoWarning() {
    for (String other :
        List.of(
            url + "&requireSSL=true",
            url.replace("jdbc:mariadb:", "jdbc:mysql:"),
            server.url("mariadb", "urls"))) {
      assertThat(doctor(other).text()).as(other).contains("database session").doesNotContain(LOGIN);
    }
  }

  @Test
  void secondDatabaseGetsTheDumpCommandForMySql() {
    String asRoot = server.url("mariadb", "urls");

    assertThat(doctor(asRoot, "--schema=urls").text()).doesNotContain("mysqldump");
    doctor(asRoot, "--schema=lanekeeper")
        .assertFinding(
            "note",
            "backup",
            "mysqldump --set-gtid-purged=OFF",
            "--single-transaction",
            "urls lanekeeper");
  }

  private DoctorReport doctor(String databaseUrl, String... options) {
    Stream<String> usual =
        Stream.of(
            "--db", databaseUrl, "--endpoints", broker.endpoints(), "--topic=urls", "--group=urls");
    return DoctorReport.of(Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
  }
}
