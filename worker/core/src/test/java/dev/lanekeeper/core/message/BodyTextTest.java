package dev.lanekeeper.core.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BodyTextTest {
  @Test
  void controlCharactersAreEscaped() {
    assertThat(line("{\"name\":\"Zoë €😀\"}")).isEqualTo("{\"name\":\"Zoë €😀\"}");
    assertThat(line("a\r\n\tb\u001b[2Jc\u202ed\u0085"))
        .isEqualTo("a\\r\\n\\tb\\u001b[2Jc\\u202ed\\u0085");
  }

  @Test
  void longBodyIsTruncatedWithANote() {
    assertThat(line("😀".repeat(3000)))
        .isEqualTo("😀".repeat(2000) + "… (cut, 12000 bytes in all)");
  }

  @Test
  void bodyThatIsNotTextIsShownInPart() {
    assertThat(BodyText.line(new byte[] {(byte) 0xff, 0, 1}))
        .isEqualTo("3 bytes, not text: ff0001");
    assertThat(BodyText.line(new byte[0])).isEmpty();
  }

  private static String line(String text) {
    return BodyText.line(text.getBytes(UTF_8));
  }
}
