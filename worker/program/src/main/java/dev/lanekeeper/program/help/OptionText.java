package dev.lanekeeper.program.help;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.OptionSpec;

/**
 * An option's description, split from its optional last sentence, which starts with "Default:".
 *
 * @param meaning what the option does, and when to change it
 * @param defaultValue the default, or a description of it if it is computed
 */
public record OptionText(String meaning, String defaultValue) {
  private static final Pattern WITH_DEFAULT = Pattern.compile("(.*) Default: (.*)\\.");

  public static OptionText of(OptionSpec option) {
    String description = String.join(" ", option.description());
    Matcher parts = WITH_DEFAULT.matcher(description);
    boolean hasDefault = parts.matches();
    String value = option.defaultValue();
    return new OptionText(
        hasDefault ? parts.group(1) : description,
        value != null ? value : hasDefault ? parts.group(2) : implicitDefault(option));
  }

  private static String implicitDefault(OptionSpec option) {
    return option.typeInfo().isBoolean() ? "off" : "none";
  }
}
