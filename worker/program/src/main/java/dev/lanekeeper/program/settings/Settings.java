package dev.lanekeeper.program.settings;

import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.RemovedSetting;
import dev.lanekeeper.common.settings.SettingLine;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Provides the values from the environment and the {@code --config} file as picocli defaults. The
 * precedence is command line, environment, file, and then the option's own default. Immutable and
 * thread-safe.
 *
 * <p>{@code --max-attempts} is {@code LANEKEEPER_MAX_ATTEMPTS} in the environment and {@code
 * max-attempts} in the file; the values of a repeatable option are separated by its picocli {@code
 * split} pattern. An empty value counts as not set. An unknown key in the file is reported as a
 * problem, and so is a variable that looks like a misspelled setting of this program. Only the file
 * has settings of one topic, such as {@code topics.orders.handler}.
 */
public final class Settings implements SettingSource {
  public static final String CONFIG_OPTION = "--config";
  private static final String PREFIX = "lanekeeper.";
  private static final int ENVIRONMENT_ORDINAL = 300;
  private static final int FILE_ORDINAL = 100;

  private final SmallRyeConfig config;
  private final Optional<Path> file;
  private final Map<String, String> content;
  private final Map<String, String> environment;
  private final List<String> problems;
  private final List<String> warnings;

  private Settings(
      SmallRyeConfig config,
      Optional<Path> file,
      Map<String, String> content,
      Map<String, String> environment,
      List<String> problems,
      List<String> warnings) {
    this.config = config;
    this.file = file;
    this.content = new TreeMap<>(content);
    this.environment = Map.copyOf(environment);
    this.problems = List.copyOf(problems);
    this.warnings = List.copyOf(warnings);
  }

  /**
   * Loads the settings of a program. Errors are recorded in {@link #problems}, not thrown.
   *
   * @param root supplies the top-level command; called only if there is a settings file or an
   *     unknown variable to check
   * @param arguments the command line, which is searched only for {@code --config}
   */
  public static Settings load(
      Supplier<CommandSpec> root, Map<String, String> variables, String... arguments) {
    Map<String, String> environment = SettingNames.withoutServices(variables);
    Supplier<Set<String>> known = () -> SettableOptions.of(root.get()).names();
    // Compose passes an unset variable as an empty one, which must not hide the file's value.
    Map<String, String> filled = new HashMap<>(environment);
    filled.values().removeIf(String::isBlank);
    SmallRyeConfigBuilder builder =
        new SmallRyeConfigBuilder().withSources(new EnvConfigSource(filled, ENVIRONMENT_ORDINAL));
    UnknownVariables unknown = UnknownVariables.in(filled.keySet(), known);
    List<String> problems = new ArrayList<>(unknown.problems());
    Optional<Path> file = Optional.empty();
    Map<String, String> content = Map.of();
    try {
      file = SettingsFile.named(environment, arguments);
      if (file.isPresent()) {
        content = SettingsFile.read(file.get());
        problems.addAll(problemsOf(file.get(), content, known.get()));
        builder.withSources(source(file.get(), content));
      }
    } catch (ProgramException unreadable) {
      problems.add(unreadable.getMessage());
    }
    return new Settings(builder.build(), file, content, environment, problems, unknown.warnings());
  }

  private static List<String> problemsOf(
      Path path, Map<String, String> content, Set<String> known) {
    return content.keySet().stream()
        .flatMap(key ->
            SettingNames.problemOfKey(key, known).stream()
                .map(problem -> path + ": " + problem + replacement(key, content)))
        .toList();
  }

  /** Returns the line to paste in place of a removed setting, as the suffix of its error. */
  private static String replacement(String key, Map<String, String> content) {
    String value = content.getOrDefault(key, "").strip();
    return missingSuccessor(key, content)
        .filter(_ -> !value.isEmpty())
        .map(successor -> ":\n    " + SettingLine.FILE.of(successor, value))
        .orElse("");
  }

  private static Optional<String> missingSuccessor(String key, Map<String, String> content) {
    return RemovedSetting.named(key)
        .flatMap(RemovedSetting::successor)
        .filter(successor -> !content.containsKey(successor));
  }

  private static PropertiesConfigSource source(Path path, Map<String, String> content) {
    Map<String, String> prefixed = new HashMap<>();
    // A removed setting stops the start. The other checks must not ask for its successor again.
    content.forEach(
        (key, value) -> prefixed.put(PREFIX + missingSuccessor(key, content).orElse(key), value));
    return new PropertiesConfigSource(prefixed, path.toString(), FILE_ORDINAL);
  }

  /** Returns the problems found while loading: unknown names, or an unreadable file. */
  public List<String> problems() {
    return problems;
  }

  /** Returns a warning for each ignored variable that may be meant as a setting. */
  public List<String> warnings() {
    return warnings;
  }

  /** Returns the secrets that are set, masked. */
  public List<GivenSetting> secrets() {
    return Stream.of(Secret.values()).flatMap(it -> it.masked(environment).stream()).toList();
  }

  /** Returns the file's settings of single topics, sorted by their full keys. */
  public List<GivenSetting> ofTopics() {
    return content.entrySet().stream()
        .filter(entry -> SettingNames.TOPIC_KEY.matcher(entry.getKey()).matches())
        .map(entry ->
            new GivenSetting(entry.getKey(), entry.getValue().strip(), fileOrigin(entry.getKey())))
        .toList();
  }

  /** Returns the file's values for one topic by option name. A value may be empty. */
  public Map<String, String> ofTopic(String topic) {
    String prefix = "topics." + topic + ".";
    return ofTopics().stream()
        .filter(setting -> setting.name().startsWith(prefix))
        .collect(
            Collectors.toMap(
                setting -> setting.name().substring(prefix.length()), GivenSetting::value));
  }

  /** Returns a new lookup of the handler's own settings. */
  public SettingLookup forHandler() {
    return new SettingLookup(content, environment);
  }

  /**
   * Returns the handler's own settings for display. Variables are masked, because only the handler
   * knows which are secrets.
   */
  public List<GivenSetting> ofHandler() {
    Map<String, GivenSetting> byKey = new TreeMap<>();
    content.forEach((key, value) -> {
      if (key.startsWith(SettingLookup.KEY_PREFIX)) {
        byKey.put(key, new GivenSetting(key, value.strip(), fileOrigin(key)));
      }
    });
    environment.forEach((variable, value) -> {
      if (variable.startsWith(SettingLookup.VARIABLE_PREFIX) && !value.isBlank()) {
        String key = SettingNames.ofVariable(variable).replaceFirst("-", ".");
        byKey.put(key, new GivenSetting(key, Secret.MASK, variable + " in the environment"));
      }
    });
    return List.copyOf(byKey.values());
  }

  /** Returns whether a settings file is used. */
  public boolean hasFile() {
    return file.isPresent();
  }

  /** Returns the environment that was read. */
  public Map<String, String> environment() {
    return environment;
  }

  @Override
  public Optional<GivenSetting> find(OptionSpec option) {
    return SettableOptions.nameOf(option).flatMap(this::find);
  }

  /** Returns a value from the environment or the file by the name of its option. */
  public Optional<GivenSetting> find(String name) {
    ConfigValue found = config.getConfigValue(PREFIX + name);
    String value = found.getValue();
    return value == null || value.isBlank()
        ? Optional.empty()
        : Optional.of(new GivenSetting(name, value.strip(), origin(name, found)));
  }

  private String origin(String name, ConfigValue found) {
    return found.getConfigSourceOrdinal() == ENVIRONMENT_ORDINAL
        ? SettingNames.variable(name) + " in the environment"
        : fileOrigin(name);
  }

  private String fileOrigin(String name) {
    return name + " in " + file.map(Path::toString).orElse("the file");
  }

  @Override
  public @Nullable String defaultValue(ArgSpec argument) {
    // Escapes "$", because picocli interpolates defaults and the user's value must stay literal.
    return argument instanceof OptionSpec option
        ? find(option).map(setting -> setting.value().replace("$", "$$")).orElse(null)
        : null;
  }

  /** Returns whether the user has set an option: as a flag, in the environment or in the file. */
  public static boolean isGiven(OptionSpec option) {
    return !option.originalStringValues().isEmpty()
        || (option.command().defaultValueProvider() instanceof SettingSource settings
            && settings.find(option).isPresent());
  }
}
