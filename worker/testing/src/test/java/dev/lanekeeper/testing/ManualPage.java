package dev.lanekeeper.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The examples of a page of the manual, which a test runs as a reader would. Immutable. */
public final class ManualPage {
  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^```(\\w+)\n(.*?)^```$");

  private final String text;

  /** Reads a page, given its path relative to this module. */
  public ManualPage(String path) throws IOException {
    this.text = Files.readString(Checkout.ROOT.resolve(path));
  }

  /** Returns the examples in one language, in the page's order. */
  public List<String> examples(String language) {
    List<String> examples = new ArrayList<>();
    Matcher matcher = EXAMPLE.matcher(text);
    while (matcher.find()) {
      if (matcher.group(1).equals(language)) {
        examples.add(matcher.group(2));
      }
    }
    return examples;
  }
}
