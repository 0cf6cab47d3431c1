package dev.lanekeeper.program.help;

import java.lang.reflect.Field;
import java.util.Optional;
import picocli.CommandLine.Model.OptionSpec;

/** The headings of the options in a help text, in the order in which they are shown. */
public enum Section {
  /** Options specific to one command. */
  OPTIONS("Options"),
  INPUT_FILES("Input files"),
  OTHER_DATA("Data other than ledgers"),
  BROKER("Broker"),
  CONSUMER_GROUP("Consumer group"),
  PROCESSING("Processing"),
  FAILURES("Failures"),
  DATABASE("Database"),
  HTTP_HANDLER("HTTP handler"),
  MONITORING("Monitoring"),
  PROCESS("Process"),
  /** Rarely needed options on any subject. */
  RARE("Rarely needed"),
  /**
   * Options that all commands have, such as {@code --help}. The manual's reference page omits them
   * from its tables of settings.
   */
  GENERAL("General");

  private final String title;

  Section(String title) {
    this.title = title;
  }

  public String title() {
    return title;
  }

  /**
   * Returns the section from the annotation on the option's field, or else on its class. An option
   * without a field has its section as its user object.
   */
  public static Section of(OptionSpec option) {
    if (!(option.userObject() instanceof Field field)) {
      return option.userObject() instanceof Section section ? section : OPTIONS;
    }
    return Optional.ofNullable(field.getAnnotation(InSection.class))
        .or(() -> Optional.ofNullable(field.getDeclaringClass().getAnnotation(InSection.class)))
        .map(InSection::value)
        .orElse(OPTIONS);
  }
}
