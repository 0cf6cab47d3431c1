package dev.lanekeeper.common.settings;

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
}
