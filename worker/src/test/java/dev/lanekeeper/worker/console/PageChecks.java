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
final class PageChecks {
  private static final String AXE = script();
  private static final int WIDE = 1280;
  private static final int NARROW = 390;

  /**
   * Selects the axe rules that depend on colors or scrolling. The others depend only on the DOM.
   */
  private static final String VISUAL_RULES = ", runOnly: ['cat.color', 'cat.keyboard']";

  private PageChecks() {}

  /**
   * Fails if axe reports a serious violation, the page is wider than the screen, or markup in a
   * message was rendered as HTML.
   *
   * @param name the page's name in failure messages and screenshots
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
    assertAccessible(page, name, "");
    show(page, name, ColorScheme.DARK, WIDE);
    show(page, name, ColorScheme.DARK, NARROW);
    assertAccessible(page, name, VISUAL_RULES);
  }

  private static void show(Page page, String name, ColorScheme colors, int width) {
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(colors));
    page.setViewportSize(width, 800);
    assertThat(page.evaluate("document.documentElement.scrollWidth"))
        .as("width of " + name)
        .isEqualTo(width);
    screenshot(page, name + "-" + colors.name().toLowerCase(Locale.ROOT) + "-" + width);
  }

  private static void assertAccessible(Page page, String name, String options) {
    Object findings =
        page.evaluate(
            "async () => (await axe.run({resultTypes: ['violations']"
                + options
                + "})).violations"
                + ".filter(each => ['serious', 'critical'].includes(each.impact))"
                + ".map(each => each.id + ' ' + each.nodes.map(node => node.html).join())");
    assertThat((List<?>) findings).as(name).isEmpty();
  }

  /** Saves a screenshot if {@code -Dconsole.pictures=FOLDER} is set. */
  static void screenshot(Page page, String name) {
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
    try (InputStream script = PageChecks.class.getResourceAsStream(file)) {
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
