package dev.lanekeeper.common.settings;

import java.io.Serializable;
import java.util.Locale;

/**
 * The mention of a setting in a {@link Phrase}. A {@link Spelling} turns it into text. Immutable.
 */
public record SettingName(String key, Form form) implements Serializable {

  // These have no Setting, because an application passes them to the builder as arguments.
  public static final SettingName TOPIC = of("topic");
  public static final SettingName GROUP = of("group");
  public static final SettingName ENDPOINTS = of("endpoints");
  public static final SettingName TLS = of("tls");
  public static final SettingName TLS_CA = of("tls-ca");
  public static final SettingName TLS_VERIFY = of("tls-verify");
  public static final SettingName ACCESS_KEY = new SettingName("access-key", Form.SECRET);
  public static final SettingName SECRET_KEY = new SettingName("secret-key", Form.SECRET);

  /** What a mention says about its setting. */
  public enum Form {
    PLAIN,
    /** A switch that is to be turned on. */
    ON,
    /** A switch that is to be turned off. */
    OFF,
    /** A secret, which has a variable but no option. */
    SECRET
  }

  public static SettingName of(String key) {
    return new SettingName(key, Form.PLAIN);
  }

  public SettingName on() {
    return new SettingName(key, Form.ON);
  }

  public SettingName off() {
    return new SettingName(key, Form.OFF);
  }

  /** Returns the name on a command line. A stored format: the errors in rows have this spelling. */
  @Override
  public String toString() {
    return switch (form) {
      case PLAIN, ON -> "--" + key;
      case OFF -> of("no-" + key).toString();
      case SECRET -> "LANEKEEPER_" + key.toUpperCase(Locale.ROOT).replace('-', '_');
    };
  }
}
