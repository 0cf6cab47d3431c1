package dev.lanekeeper.common.settings;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Text for a user that keeps the names of settings as values, until a front end renders it. A name
 * is never searched for in the text, so a quoted value stays as it is. As a {@code CharSequence}, a
 * phrase has the spelling of the command line. Immutable.
 */
public final class Phrase implements CharSequence, Serializable {
  private static final long serialVersionUID = 1L;

  /** Strings and {@link SettingName}s. */
  private final List<Object> parts;

  private final String text;

  private Phrase(List<?> values) {
    this.parts = values.stream().flatMap(Phrase::partsOf).toList();
    this.text = parts.stream().map(Object::toString).collect(Collectors.joining());
  }

  private static Stream<Object> partsOf(Object value) {
    return switch (value) {
      case Phrase phrase -> phrase.parts.stream();
      case Setting<?> setting -> Stream.of(setting.name());
      case SettingName name -> Stream.of(name);
      default -> Stream.of(value.toString());
    };
  }

  /** Concatenates values. Settings, their names and phrases are kept; all others become text. */
  public static Phrase of(Object... values) {
    return new Phrase(List.of(values));
  }

  /**
   * Replaces each {@code %s} of a constant template with a value, which is treated as in {@link
   * #of}.
   *
   * @throws IllegalArgumentException if the number of values does not fit
   */
  public static Phrase format(String template, @Nullable Object... values) {
    String[] pieces = template.split("%s", -1);
    if (pieces.length != values.length + 1) {
      throw new IllegalArgumentException(values.length + " values for: " + template);
    }
    List<Object> parts = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      Object value = values[i];
      parts.add(pieces[i]);
      parts.add(value == null ? "null" : value);
    }
    parts.add(pieces[values.length]);
    return new Phrase(parts);
  }

  /** Concatenates items, with a separator between them. */
  public static Phrase join(CharSequence separator, List<? extends CharSequence> items) {
    return new Phrase(
        items.stream().flatMap(item -> Stream.<Object>of(separator, item)).skip(1).toList());
  }

  /** Returns a copy in which the complete text of each known phrase is that phrase again. */
  public Phrase restore(List<Phrase> known) {
    Phrase restored = this;
    for (Phrase phrase : known) {
      if (text.contains(phrase.text)) {
        restored = new Phrase(restored.parts.stream().map(phrase::restoreIn).toList());
      }
    }
    return restored;
  }

  private Object restoreIn(Object part) {
    return part instanceof String plain
        ? join(this, List.of(plain.split(Pattern.quote(text), -1)))
        : part;
  }

  /** Returns the text for one front end. */
  public String render(Spelling spelling) {
    return parts.stream()
        .map(part -> part instanceof SettingName name ? spelling.of(name) : part.toString())
        .collect(Collectors.joining());
  }

  @Override
  public int length() {
    return text.length();
  }

  @Override
  public char charAt(int index) {
    return text.charAt(index);
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return text.substring(start, end);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Phrase phrase && parts.equals(phrase.parts);
  }

  @Override
  public int hashCode() {
    return parts.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
