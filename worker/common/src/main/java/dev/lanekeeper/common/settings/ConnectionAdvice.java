package dev.lanekeeper.common.settings;

import java.util.stream.Stream;

/**
 * The advice in failures of connections. These travel as plain text, through the exceptions of
 * clients and the outbox's rows, so each wording is a stored format.
 */
public enum ConnectionAdvice {
  TLS_UNSUPPORTED(" does not support it; use %s", SettingName.TLS.off()),
  TLS_REQUIRED(" requires it; use %s", SettingName.TLS),
  TLS_MAY_BE_UNSUPPORTED(
      "if the server has no TLS, set its tls.server.mode to permissive, or use %s",
      SettingName.TLS.off()),
  TLS_MAY_BE_REQUIRED("; if it requires TLS, use %s", SettingName.TLS),
  CHECK_AUTHORITY("); check %s", SettingName.TLS_CA),
  AUTHORITY_UNSUPPORTED("%s does not work with this ", SettingName.TLS_CA),
  SET_CREDENTIALS(
      " requires credentials, and none are set; set %s and %s",
      SettingName.ACCESS_KEY, SettingName.SECRET_KEY),
  CHECK_CREDENTIALS("check %s, %s and", SettingName.ACCESS_KEY, SettingName.SECRET_KEY),
  CHECK_PROXY("is the proxy running? check %s, %s", SettingName.ENDPOINTS, SettingName.TLS),
  CHECK_NAME_SERVER("; check %s", ConnectionSettings.NAME_SERVER),
  LOWER_POOL_SIZE("; raise that limit, or lower the workers' %s", ConnectionSettings.DB_POOL_SIZE);

  private final Phrase phrase;

  ConnectionAdvice(String template, Object... settings) {
    this.phrase = Phrase.format(template, settings);
  }

  /** Returns the text of a failure, with the settings in its advice as values again. */
  public static Phrase restore(CharSequence failure) {
    return Phrase.of(failure).restore(Stream.of(values()).map(ConnectionAdvice::phrase).toList());
  }

  public Phrase phrase() {
    return phrase;
  }

  @Override
  public String toString() {
    return phrase.toString();
  }
}
