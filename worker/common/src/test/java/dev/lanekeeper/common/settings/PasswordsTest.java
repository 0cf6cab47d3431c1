package dev.lanekeeper.common.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Properties of masking, on seeded random passwords. */
class PasswordsTest {
  private static final int ROUNDS = 1_000;

  /** Stands between all other characters of a password, and in no URL. */
  private static final String SECRET = "Z";

  private static final List<String> PIECES =
      List.of(
          "", "1", "@", ":", "/", "//", "?", "&", ";", "=", "#", "%", "$1", "\\", "*", "'", "pwd=",
          "[", "]", ",");

  private final Random random = new Random(1);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:postgresql://shop:%s@db.example:5432/shop?ssl=true",
        "jdbc:postgresql://shop@server:%s@db.example/shop",
        "jdbc:mysql://[shop:%s@db.example]/shop",
        "jdbc:mysql://[dba:%s@a.example:3306,dba:%s@b.example:3306]/shop?useSSL=true",
        "jdbc:mysql://[a.example,shop:%s@b.example]/shop",
        "jdbc:mysql://[shop:%s@[::1]:3306]/shop",
        "jdbc:mysql://[::1],shop:%s@b.example/shop",
        "https://:%s@shop.example/events",
        "jdbc:postgresql://db.example:5432/shop?user=shop&password=%s&ssl=true",
        "jdbc:mariadb://a.example:3306,b.example:3306/shop?trustStorePassword=%s",
        "jdbc:h2:tcp://db.example:9092/shop;USER=sa;PASSWORD=%s",
        "https://shop:%s@shop.example/events?access_token=%s",
        "host=db.example password=%s"
      })
  void noPartOfAPasswordSurvives(String url) {
    for (int i = 0; i < ROUNDS; i++) {
      String text = "cannot open " + url.replace("%s", password());

      String masked = Passwords.masked(text + "\nnext line");

      assertThat(masked)
          .as(text)
          .doesNotContain(SECRET)
          .startsWith("cannot open " + url.substring(0, 8))
          .endsWith("\nnext line");
      assertThat(Passwords.masked(masked)).isEqualTo(masked);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:postgresql://db.example:5432/shop?user=shop@server",
        "jdbc:postgresql://[::1]:5432/shop?user=shop@server",
        "jdbc:mariadb://a.example:3306,b.example:3306/shop?user=shop@server",
        "jdbc:postgresql://[fe80::1%25eth0]/shop?user=shop@server",
        "jdbc:mysql://[a.example:3306]/shop?user=shop@server",
        "jdbc:mysql://[[::1]:3306,[::2]:3306]/shop?user=shop@server",
        "https://shop@shop.example:8443/events"
      })
  void urlWithoutAPasswordIsUnchanged(String url) {
    assertThat(Passwords.masked(url)).isEqualTo(url);
  }

  @ParameterizedTest
  @ValueSource(strings = {"123]Z?Z", "123]/Z?Z"})
  void bracketEndsAPortOnlyInAListOfHosts(String password) {
    assertThat(Passwords.masked("jdbc:mysql://shop:" + password + "@db.example/shop"))
        .isEqualTo("jdbc:mysql://shop:***@db.example/shop");
  }

  private String password() {
    StringBuilder password = new StringBuilder(SECRET);
    for (int pieces = random.nextInt(5); pieces > 0; pieces--) {
      password.append(PIECES.get(random.nextInt(PIECES.size()))).append(SECRET);
    }
    return password.toString();
  }
}
