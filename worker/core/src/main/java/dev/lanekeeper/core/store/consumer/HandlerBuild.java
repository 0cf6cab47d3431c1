package dev.lanekeeper.core.store.consumer;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Identifies the handlers that a process runs. An empty component is unknown, and differs from no
 * other. Immutable.
 *
 * @param code a digest of their source files and jars; empty if they are part of the program
 * @param settings a digest of the settings that they have read, without secrets
 */
public record HandlerBuild(List<String> names, String code, String settings) {
  public HandlerBuild {
    names = names.stream().distinct().sorted().toList();
  }

  /** Returns the build of handlers of which only the names are known. */
  public static HandlerBuild named(List<String> names) {
    return new HandlerBuild(names, "", "");
  }

  /** Returns whether these are other handlers, and not just another build of the same ones. */
  public boolean hasOtherNamesThan(HandlerBuild other) {
    return !name().isEmpty()
        && !other.name().isEmpty()
        && !(includes(other) && other.includes(this));
  }

  /** Returns whether each of the other handlers is one of these. */
  public boolean includes(HandlerBuild other) {
    return other.names.stream()
        .allMatch(wanted -> names.stream().anyMatch(own -> isSame(own, wanted)));
  }

  private static boolean isSame(String name, String other) {
    return name.equals(other) || isSourceOf(name, other) || isSourceOf(other, name);
  }

  /** {@code Shop.java} is the source of {@code Shop} and of {@code com.example.Shop}. */
  private static boolean isSourceOf(String file, String className) {
    return file.equals(className.substring(className.lastIndexOf('.') + 1) + ".java");
  }

  public boolean hasOtherCodeThan(HandlerBuild other) {
    return hasOtherNamesThan(other) || differ(code, other.code);
  }

  public boolean hasOtherSettingsThan(HandlerBuild other) {
    return differ(settings, other.settings);
  }

  private static boolean differ(String one, String other) {
    return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
  }

  /** Returns the names, separated by commas. */
  public String name() {
    return String.join(",", names);
  }

  /** Returns a text such as {@code Shop.java@3fa9c1d2}. */
  public String label() {
    return code.isEmpty() ? name() : name() + "@" + code;
  }

  ObjectNode toJson() {
    ObjectNode json =
        JsonNodeFactory.instance.objectNode().put("code", code).put("settings", settings);
    names.forEach(json.putArray("names")::add);
    return json;
  }

  static HandlerBuild fromJson(JsonNode json) {
    return new HandlerBuild(
        json.path("names").valueStream().map(JsonNode::asString).toList(),
        json.path("code").asString(""),
        json.path("settings").asString(""));
  }
}
