package dev.lanekeeper.worker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.lanekeeper.api.HandlerSettings;
import dev.lanekeeper.api.JsonBody;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.ManualPage;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The links, examples, names and figures of the manual agree with their sources. */
class ManualTest {
  private static final Path README = Checkout.ROOT.resolve("README.md");
  private static final Path CHINESE = Checkout.ROOT.resolve("worker/docs/README.zh-CN.md");
  private static final Pattern LINK =
      Pattern.compile("\\]\\((?!https?:)([^)#\\s]*)(?:#([^)]+))?\\)");
  private static final Pattern CODE =
      Pattern.compile("(?ms)^```(?!mermaid|$).*?^```$|^ {4,}[a-z-][^\\n]*|`[^`\\n]+`");
  private static final Pattern DIAGRAM = Pattern.compile("(?ms)^```mermaid.*?^```$");

  @Test
  void chinesePageHasTheCommandsAndCodeOfTheReadme() throws IOException {
    assertThat(code(Files.readString(CHINESE)))
        .hasSizeGreaterThan(10)
        .containsExactlyInAnyOrderElementsOf(code(readmeUpToItsLimits()));
  }

  @Test
  void chinesePageHasTheSectionsAndLinksOfTheReadme() throws IOException {
    String chinese = Files.readString(CHINESE);
    String english = readmeUpToItsLimits();

    assertThat(chinese.lines().filter(line -> line.startsWith("## ")))
        .hasSameSizeAs(english.lines().filter(line -> line.startsWith("## ")).toList());
    assertThat(targets(CHINESE, chinese).filter(target -> !target.equals(README)))
        .containsExactlyInAnyOrderElementsOf(
            targets(README, english).filter(target -> !target.equals(CHINESE)).toList());
  }

  @Test
  void figuresOfTheReadmeAreThoseOfTheBenchmark() throws IOException {
    String listener = "FIFO listener";
    List<List<String>> measured =
        List.of(
            measured("live", 5, listener, "simple mode"),
            measured("backlog", 3, listener, "simple mode"),
            measured(
                "isolation",
                2,
                "PostgreSQL, " + listener,
                "PostgreSQL, Lanekeeper, simple, 1 worker"),
            measured("crash", 1, listener + ", killed", "simple mode, killed"));

    for (Path page : List.of(README, CHINESE)) {
      assertThat(Files.readString(page).lines().map(ManualTest::figures))
          .as("%s", page)
          .filteredOn(row -> !row.isEmpty())
          .containsExactlyElementsOf(measured);
      assertThat(page)
          .content(UTF_8)
          .contains(measured("backlog", 3, "simple mode, shared transactions").get(0));
    }
  }

  /** Returns a column of a benchmark's table for the given rows. */
  private static List<String> measured(String series, int column, String... rows)
      throws IOException {
    String table =
        matches("(?s)<!-- " + series + " -->(.+?)<!-- end", read("ops/benchmark/README.md")).get(0);
    return Stream.of(rows)
        .map(name -> matches("(?m)^\\| (" + Pattern.quote(name) + " \\|.*)", table).get(0))
        .map(row -> figures("|" + row.split("\\|", -1)[column]).get(0))
        .toList();
  }

  /** Returns the numbers with which the cells of a table's row begin. */
  private static List<String> figures(String row) {
    return matches("\\| (\\d[\\d.,]*) ", row);
  }

  @Test
  void readmeShowsTheWholeSampleHandler() throws IOException {
    assertThat(new ManualPage("README.md").examples("java"))
        .containsExactly(read("worker/samples/one-file/Shop.java"));
  }

  @Test
  void guideShowsTheFilesOfItsSample() throws IOException {
    for (String file : List.of("Wallet.java", "Signer.java", "worker.properties")) {
      assertThat(read("worker/docs/first-handler.md")).contains(read("ops/wallet/" + file));
    }
  }

  @ParameterizedTest
  @CsvSource({"http.md, js, node/endpoint.js", "effects.md, java, one-file/Charge.java"})
  void exampleIsAnExcerptOfItsSample(String page, String language, String sample)
      throws IOException {
    String example = new ManualPage("worker/docs/" + page).examples(language).get(0);

    assertThat(read("worker/samples/" + sample)).containsIgnoringWhitespaces(example);
  }

  @Test
  void pageOnSendingHasTheWireNameOfEachConstant() throws Exception {
    String page = read("worker/docs/sending.md");
    List<String> listed = matches("(?m)^\\| `([A-Z_]+)` ", page);

    assertThat(listed).containsAll(matches("MessageAttributes\\.(\\w+)", page));
    for (String constant : listed) {
      Object name = MessageAttributes.class.getField(constant).get(null);
      assertThat(page).contains("| `" + constant + "` | `" + name + "` |");
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Message.class, JsonBody.class, HandlerSettings.class})
  void pageOnTheApiHasEveryMethod(Class<?> type) throws IOException {
    List<String> methods =
        Stream.of(type.getDeclaredMethods())
            .filter(method -> Modifier.isPublic(method.getModifiers()))
            .map(Method::getName)
            .filter(name -> !name.matches("equals|hashCode|toString"))
            .toList();
    assertThat(matches("(\\w+)\\(", read("worker/docs/handler-api.md"))).containsAll(methods);
  }

  @Test
  void pageOnHandlersHasEveryExceptionToThrow() throws IOException {
    String api = read("worker/api/src/main/java/dev/lanekeeper/api/MessageHandler.java");

    assertThat(read("worker/docs/first-handler.md"))
        .contains(matches("@throws (\\w+Exception)", api));
  }

  @Test
  void linksLeadToFilesAndSections() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : Checkout.files(".md")) {
      for (MatchResult link : LINK.matcher(Files.readString(page)).results().toList()) {
        Path target = target(page, link);
        if (!Files.exists(target)
            || (link.group(2) != null && !anchors(target).contains(link.group(2)))) {
          broken.add(Checkout.ROOT.relativize(page) + ": " + link.group());
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void messagesAndCommentsNameExistingSections() throws IOException {
    for (Path source : Checkout.files(".java")) {
      for (String link :
          matches("((?:worker/docs|ops)/[\\w/-]+\\.md[#\\w-]*)", Files.readString(source))) {
        assertThatCode(() -> assertExists(link)).as("%s", source).doesNotThrowAnyException();
      }
    }
  }

  /** Asserts that a path from the project's folder exists, with its section if it names one. */
  private static void assertExists(String link) throws IOException {
    String[] parts = link.split("#", 2);
    Path page = Checkout.ROOT.resolve(parts[0]);
    assertThat(page).exists();
    if (parts.length == 2 && !parts[1].isEmpty()) {
      assertThat(anchors(page)).contains(parts[1]);
    }
  }

  @Test
  void checklistNamesOnlyExistingSettings() throws IOException {
    assertThat(matches("(?m)^\\| `([a-z-]+)`", read("worker/docs/production.md")))
        .isNotEmpty()
        .isSubsetOf(matches("(?m)^\\| `--([a-z-]+)`", read("worker/reference.md")));
  }

  @Test
  void checklistNamesOnlyExistingAlerts() throws IOException {
    assertThat(matches("`(Lanekeeper\\w+)`", read("worker/docs/production.md")))
        .isNotEmpty()
        .isSubsetOf(matches("alert: (\\w+)", read("ops/prometheus/alerts.yml")));
  }

  @Test
  void pageOnTheConsoleHasEveryState() throws IOException {
    String page = read("worker/docs/console.md");
    for (Condition.Kind state : Condition.Kind.values()) {
      assertThat(page).contains("`" + state.label() + "`");
    }
  }

  @Test
  void pageOnTheTablesHasEveryReason() throws IOException {
    String page = read("sql/README.md");
    for (Reason reason : Reason.values()) {
      assertThat(page).contains("`" + reason.label() + "`");
    }
  }

  @Test
  void listOfTablesToDropIsComplete() throws IOException {
    String list = matches("(?s)## Tables(.+?)\n## ", read("sql/README.md")).get(0);
    String tables = read("worker/common/src/main/resources/dev/lanekeeper/common/jdbc/tables.txt");

    assertThat(matches("`(\\w+)`", list)).containsAll(tables.lines().toList());
  }

  private static String read(String file) throws IOException {
    return Files.readString(Checkout.ROOT.resolve(file));
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }

  private static String readmeUpToItsLimits() throws IOException {
    String readme = Files.readString(README);
    return readme.substring(0, readme.indexOf("## Manual"));
  }

  /** Returns blocks, commands and inline code. Diagrams and shell comments are translated. */
  private static List<String> code(String page) {
    return CODE.matcher(DIAGRAM.matcher(page).replaceAll(""))
        .results()
        .map(code -> code.group().replaceAll(" +# .*", ""))
        .toList();
  }

  private static Stream<Path> targets(Path page, String text) {
    return LINK.matcher(text).results().map(link -> target(page, link));
  }

  private static Path target(Path page, MatchResult link) {
    return link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
  }

  private static List<String> anchors(Path page) throws IOException {
    return matches("(?m)^#+ (.+)$", Files.readString(page)).stream()
        .map(ManualTest::anchor)
        .toList();
  }

  private static String anchor(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\d _-]", "").replace(' ', '-');
  }
}
