package dev.lanekeeper.common.settings;

/** Names settings as the users of one front end write them. Implementations are thread-safe. */
@FunctionalInterface
public interface Spelling {

  Spelling COMMAND_LINE = SettingName::toString;

  String of(SettingName name);

  /** Renders the result of {@link Phrase#format}. */
  default String format(String template, Object... values) {
    return Phrase.format(template, values).render(this);
  }
}
