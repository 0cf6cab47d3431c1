package dev.lanekeeper.program.help;

import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * The help text of a command, wrapped between words only. Picocli's own wrapping also breaks lines
 * inside option names, URLs and addresses, which then cannot be copied. Stateless.
 */
public final class HelpText {
  private static final int MAX_WIDTH = 120;
  private static final int UNLIMITED_WIDTH = 5_000;
  private static final Pattern COLOR = Pattern.compile("\u001b\\[[0-9;]*m");

  /**
   * Matches the text before the last column of a help line: an option name, or any text followed by
   * two spaces. Wrapped lines are indented to that column.
   */
  private static final Pattern BEFORE_LAST_COLUMN =
      Pattern.compile("^ {2}(?:-\\w, | {4})--\\S+ +|^(?:.*\\S)?\\s{2,}(?=\\S)");

  /** Matches the spaces at which a line may break. "Default:" stays with its value. */
  private static final Pattern BREAK = Pattern.compile("(?<!Default:) ");

  private HelpText() {}

  /** Returns the terminal's width, or 120 columns if that is less. */
  public static int width(CommandLine command) {
    return Math.min(command.getCommandSpec().usageMessage().width(), MAX_WIDTH);
  }

  /** Returns the complete help text, wrapped at {@code width} characters. */
  public static String of(CommandLine command, int width) {
    return render(command, width, SectionedHelp::complete);
  }

  /** Returns an example and the main options, wrapped at {@code width} characters. */
  public static String brief(CommandLine command, int width) {
    return render(command, width, SectionedHelp::brief);
  }

  private static String render(
      CommandLine command, int width, Function<SectionedHelp, String> text) {
    command.getCommandSpec().usageMessage().autoWidth(false).width(UNLIMITED_WIDTH);
    return text.apply(new SectionedHelp(command.getCommandSpec(), command.getColorScheme()))
        .lines()
        .map(line -> wrapped(line, width))
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static String wrapped(String line, int width) {
    if (length(line) <= width) {
      return line;
    }
    Matcher start = BEFORE_LAST_COLUMN.matcher(line);
    String before = start.find() ? start.group() : "";
    String indentation = " ".repeat(length(before));
    StringBuilder text = new StringBuilder(before);
    int column = length(before);
    boolean isFirst = true;
    for (String word : BREAK.split(line.substring(before.length()))) {
      if (!isFirst && column + 1 + length(word) > width) {
        text.append('\n').append(indentation);
        column = indentation.length();
        isFirst = true;
      }
      text.append(isFirst ? "" : " ").append(word);
      column += length(word) + (isFirst ? 0 : 1);
      isFirst = false;
    }
    return text.toString();
  }

  /** Returns the visible length, without color codes. */
  private static int length(String text) {
    return COLOR.matcher(text).replaceAll("").length();
  }
}
