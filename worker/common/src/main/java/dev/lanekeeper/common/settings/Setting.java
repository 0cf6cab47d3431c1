package dev.lanekeeper.common.settings;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The only declaration of a setting. Its option, its variable, its Spring property and its row in
 * the reference come from it. Immutable.
 */
public final class Setting<T> {
  private static final Pattern LINK = Pattern.compile("\\{([a-z0-9-]+)}");

  private final String key;
  private final ValueType<T> type;
  private final Optional<String> defaultValue;
  private final Optional<String> programDefault;
  private final Optional<String> defaultInWords;
  private final Range<T> range;
  private final Section section;
  private final String help;
  private final String applicationHelp;

  private Setting(Builder<T> builder, Section section, String help) {
    this.key = builder.key;
    this.type = builder.type;
    this.defaultValue = builder.defaultValue;
    this.programDefault = builder.programDefault;
    this.defaultInWords = builder.defaultInWords;
    this.range = builder.range;
    this.section = section;
    this.help = help;
    this.applicationHelp = builder.applicationHelp.orElse(help);
  }

  /** Begins a declaration, which {@link Builder#help} ends. */
  public static <T> Builder<T> of(String key, ValueType<T> type) {
    return new Builder<>(key, type);
  }

  /** Finds a setting by name, ignoring case, hyphens and underscores. */
  public static Optional<Setting<?>> named(String name, List<Setting<?>> settings) {
    return settings.stream().filter(setting -> isSpelled(setting.key, name)).findFirst();
  }

  /** Returns whether a name differs from a key at most in case, hyphens and underscores. */
  static boolean isSpelled(String key, String name) {
    return key.replace("-", "").equalsIgnoreCase(name.replaceAll("[-_]", ""));
  }

  public String key() {
    return key;
  }

  public SettingName name() {
    return SettingName.of(key);
  }

  public ValueType<T> type() {
    return type;
  }

  public Section section() {
    return section;
  }

  public Optional<String> defaultValue() {
    return defaultValue;
  }

  /** Returns the default of the option, unless the help describes it in words. */
  public Optional<String> programDefault() {
    return defaultInWords.isPresent() ? Optional.empty() : programDefault.or(() -> defaultValue);
  }

  public Optional<String> defaultInWords(Spelling spelling) {
    return defaultInWords.map(words -> linked(words, spelling));
  }

  public String help(Spelling spelling) {
    return linked(help, spelling);
  }

  public String applicationHelp(Spelling spelling) {
    return linked(applicationHelp, spelling);
  }

  private static String linked(String help, Spelling spelling) {
    return LINK.matcher(help)
        .replaceAll(link -> Matcher.quoteReplacement(spelling.of(SettingName.of(link.group(1)))));
  }

  /**
   * Returns the given value, or else the default.
   *
   * @throws ProgramException if the given text is not of this setting's type
   */
  public Optional<T> find(Map<Setting<?>, String> given) {
    try {
      return Optional.ofNullable(given.get(this)).or(() -> defaultValue).map(type.parser());
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(
          ErrorCategory.USAGE, Phrase.format("%s: %s", this, invalid.getMessage()), invalid);
    }
  }

  /** Returns the value of a setting that has a default, like {@link #find}. */
  public T get(Map<Setting<?>, String> given) {
    return find(given).orElseThrow();
  }

  /** Throws a {@link ProgramException} if the given value has another type or is out of range. */
  public void check(Map<Setting<?>, String> given) {
    find(given).ifPresent(this::requireInRange);
  }

  /** Throws a {@link ProgramException} if a value is out of range. */
  public void requireInRange(T value) {
    if (!range.contains().test(value)) {
      throw new ProgramException(
          ErrorCategory.USAGE, Phrase.format("%s has to be %s", this, range.description()));
    }
  }

  /** Returns the name on a command line. */
  @Override
  public String toString() {
    return name().toString();
  }

  /**
   * Collects a declaration. In its texts, a key in braces names another setting. Not thread-safe.
   */
  public static final class Builder<T> {
    private final String key;
    private final ValueType<T> type;
    private Optional<String> defaultValue = Optional.empty();
    private Optional<String> programDefault = Optional.empty();
    private Optional<String> defaultInWords = Optional.empty();
    private Optional<String> applicationHelp = Optional.empty();
    private Range<T> range = new Range<>("anything", _ -> true);

    private Builder(String key, ValueType<T> type) {
      this.key = key;
      this.type = type;
    }

    /** Sets the default, written as a user would. */
    public Builder<T> byDefault(String value) {
      defaultValue = Optional.of(value);
      return this;
    }

    /** Sets a default that does not apply inside an application. */
    public Builder<T> programDefault(String value) {
      programDefault = Optional.of(value);
      return this;
    }

    /** Describes what happens without the option, such as "no limit". */
    public Builder<T> defaultInWords(String words) {
      defaultInWords = Optional.of(words);
      return this;
    }

    public Builder<T> range(Range<T> valid) {
      range = valid;
      return this;
    }

    /** Sets another help for a setting that behaves differently inside an application. */
    public Builder<T> applicationHelp(String text) {
      applicationHelp = Optional.of(text);
      return this;
    }

    public Setting<T> help(Section section, String text) {
      return new Setting<>(this, section, text);
    }
  }
}
