package dev.lanekeeper.worker.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ScreenshotCaret;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Checks pages as people see them: light and dark, on wide and narrow screens. */
final class Looks {
  private static final String AXE = script();
  private static final int WIDE = 1280;
  private static final int NARROW = 390;

  /** Rules that depend on colors, or on what has to scroll. The others only see the elements. */
  private static final String OF_THE_SCREEN = ", runOnly: ['cat.color', 'cat.keyboard']";

  private Looks() {}

  /**
   * Fails if axe has a serious finding on the open page, the page is wider than the screen, or
   * markup of a message has become an element.
   *
   * @param name of the page, for people
   */
  static void check(Page page, String name) {
    // A page with selected text does not refresh itself.
    page.evaluate("document.getSelection().selectAllChildren(document.querySelector('h1'))");
    page.evaluate("document.querySelectorAll('details').forEach(d => d.open = true)");
    assertThat(page.querySelector("#injected")).as(name).isNull();
    assertThat(page.title()).as(name).doesNotContain("owned");

    show(page, name, ColorScheme.LIGHT, NARROW);
    show(page, name, ColorScheme.LIGHT, WIDE);
    page.evaluate(AXE);
    requireAccess(page, name, "");
    show(page, name, ColorScheme.DARK, WIDE);
    show(page, name, ColorScheme.DARK, NARROW);
    requireAccess(page, name, OF_THE_SCREEN);
  }

  private static void show(Page page, String name, ColorScheme colors, int width) {
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(colors));
    page.setViewportSize(width, 800);
    assertThat(page.evaluate("document.documentElement.scrollWidth"))
        .as("width of " + name)
        .isEqualTo(width);
    picture(page, name + "-" + colors.name().toLowerCase(Locale.ROOT) + "-" + width);
  }

  private static void requireAccess(Page page, String name, String options) {
    Object findings =
        page.evaluate(
            "async () => (await axe.run({resultTypes: ['violations']"
                + options
                + "})).violations"
                + ".filter(each => ['serious', 'critical'].includes(each.impact))"
                + ".map(each => each.id + ' ' + each.nodes.map(node => node.html).join())");
    assertThat((List<?>) findings).as(name).isEmpty();
  }

  /** Pictures for people: {@code -Dconsole.pictures=FOLDER}. */
  static void picture(Page page, String name) {
    String folder = System.getProperty("console.pictures");
    if (folder != null) {
      page.screenshot(
          new Page.ScreenshotOptions()
              .setPath(Path.of(folder, name + ".png"))
              .setFullPage(true)
              .setCaret(ScreenshotCaret.INITIAL));
    }
  }

  private static String script() {
    String file = "/META-INF/resources/webjars/axe-core/4.6.3/axe.min.js";
    try (InputStream script = Looks.class.getResourceAsStream(file)) {
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
