package dev.lanekeeper.worker.cli;

import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.engine.internal.runtime.EngineSettings;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Describes the engine's settings in the format of Spring's configuration metadata. Stateless. */
final class SpringMetadata {
  private static final Spelling PROPERTIES = name -> "lanekeeper." + name.key();
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final Set<Class<?>> SPRING_TYPES =
      Set.of(Integer.class, Double.class, Boolean.class, Duration.class);

  private SpringMetadata() {}

  /** Returns the metadata with the declared settings. The starter's own properties stay. */
  static String update(String metadata) {
    Map<String, JsonNode> properties = new TreeMap<>();
    for (JsonNode property : JSON.readTree(metadata).path("properties")) {
      properties.put(property.path("name").asString(), property);
    }
    ArrayNode hints = JSON.createArrayNode();
    for (Setting<?> setting : EngineSettings.ALL) {
      String name = PROPERTIES.of(setting.name());
      properties.put(name, property(name, setting));
      if (setting.type().javaType().isEnum()) {
        ArrayNode values = hints.addObject().put("name", name).putArray("values");
        for (Object choice : setting.type().javaType().getEnumConstants()) {
          values.addObject().put("value", choice.toString().toLowerCase(Locale.ROOT));
        }
      }
    }
    ObjectNode root = JSON.createObjectNode();
    root.putArray("properties").addAll(properties.values());
    root.set("hints", hints);
    return format(root);
  }

  private static ObjectNode property(String name, Setting<?> setting) {
    Class<?> type = setting.type().javaType();
    ObjectNode property =
        JSON.createObjectNode()
            .put("name", name)
            .put("type", SPRING_TYPES.contains(type) ? type.getName() : String.class.getName())
            .put("description", setting.applicationHelp(PROPERTIES));
    Object value = setting.find(Map.of()).orElse(null);
    if (value instanceof Number || value instanceof Boolean) {
      property.putPOJO("defaultValue", value);
    } else {
      setting.defaultValue().ifPresent(text -> property.put("defaultValue", text));
    }
    return property;
  }

  private static String format(JsonNode root) {
    DefaultIndenter lines = new DefaultIndenter("  ", "\n");
    DefaultPrettyPrinter printer =
        new DefaultPrettyPrinter(
                Separators.createDefaultInstance()
                    .withObjectNameValueSpacing(Separators.Spacing.AFTER))
            .withArrayIndenter(lines)
            .withObjectIndenter(lines);
    return JSON.writer().with(printer).writeValueAsString(root) + "\n";
  }
}
