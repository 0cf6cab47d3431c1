package dev.lanekeeper.spring.autoconfigure;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lanekeeper.spring.PayloadConverter;
import dev.lanekeeper.spring.autoconfigure.PayloadMapper.Version;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.ResolvableType;
import tools.jackson.databind.json.JsonMapper;

/**
 * The default payload converter. For each type of payload, it chooses the mappers of the Jackson
 * version whose annotations the type has, and prefers the application's own. Thread-safe.
 *
 * <p>The first of these mappers writes a payload. A body is read by the first one that succeeds:
 *
 * <ol>
 *   <li>The application's {@code JsonMapper} bean (Jackson 3), then its {@code ObjectMapper} bean
 *       (Jackson 2).
 *   <li>A default mapper of Jackson 2, for the ISO dates that {@code RocketMQTemplate} writes.
 *   <li>The Jackson mapper of rocketmq-spring, which an old listener used.
 *   <li>Without a bean, a default mapper of Jackson 3.
 * </ol>
 *
 * <p>A mapper is skipped if the body's names suit another one better, such as {@code totalCents}
 * for a mapper with {@code total_cents}.
 *
 * <p>A date without an offset can be read in any time zone, so no failure would reveal a wrong one.
 * A mapper whose {@link DateSettings} differ from rocketmq-spring's is therefore preceded by a copy
 * that has those. The original only reads the bodies that its copy cannot.
 */
final class JacksonConverter implements PayloadConverter {
  private static final Logger log = LoggerFactory.getLogger(JacksonConverter.class);

  private final List<PayloadMapper> beans = new ArrayList<>();
  private final Optional<PayloadMapper> rocketMqSpring;
  private final Map<Type, PayloadFormat> formats = new ConcurrentHashMap<>();

  JacksonConverter(ApplicationContext context) {
    findBean(context, JsonMapper.class)
        .map(mapper -> new Jackson3Mapper(mapper, "the application's JsonMapper (Jackson 3)"))
        .ifPresent(beans::add);
    findBean(context, ObjectMapper.class)
        .map(mapper -> new Jackson2Mapper(mapper, "the application's ObjectMapper (Jackson 2)"))
        .ifPresent(beans::add);
    this.rocketMqSpring = Jackson2Mapper.ofRocketMqSpring(context);
  }

  private static <T> Optional<T> findBean(ApplicationContext context, Class<T> type) {
    T bean = context.getBeanProvider(type).getIfUnique();
    List<String> names = List.of(context.getBeanNamesForType(type));
    if (bean == null && !names.isEmpty()) {
      log.warn("none of the mappers {} is used for payloads; mark one of them @Primary", names);
    }
    return Optional.ofNullable(bean);
  }

  @Override
  public @Nullable Object read(byte[] body, Type type) throws IOException {
    return formatOf(type).read(body);
  }

  @Override
  public byte[] write(Object payload) throws IOException {
    return formatOf(typeOf(payload)).write(payload);
  }

  /** Returns the type of a payload, and takes that of a collection's elements from the first. */
  private static Type typeOf(Object payload) {
    Object values = payload instanceof Map<?, ?> map ? map.values() : payload;
    return values instanceof Collection<?> elements
            && !elements.isEmpty()
            && elements.iterator().next() != null
        ? ResolvableType.forClassWithGenerics(
                Collection.class, elements.iterator().next().getClass())
            .getType()
        : payload.getClass();
  }

  /**
   * Returns the format of a type, and logs it at the first call.
   *
   * @throws SetupException if the type needs a version of Jackson that cannot run
   */
  PayloadFormat formatOf(Type type) {
    return formats.computeIfAbsent(type, this::createFormat);
  }

  private PayloadFormat createFormat(Type type) {
    PayloadClasses classes = new PayloadClasses(type);
    Set<Version> annotated = classes.versions();
    List<PayloadMapper> mappers =
        mappers(annotated.size() == 1 ? annotated : Set.of(Version.values()));
    if (mappers.isEmpty()) {
      throw new SetupException(
          type.getTypeName() + " uses Jackson 3, which needs a newer jackson-annotations.",
          "Use the annotations of Jackson 2 (com.fasterxml.jackson), or upgrade Spring Boot.");
    }
    PayloadMapper preferred = mappers.getFirst();
    if (annotated.size() > 1) {
      log.warn(
          "{} has annotations of both Jackson 2 and Jackson 3; it is converted with {}, which ignores those of the other version",
          type.getTypeName(),
          preferred.description());
      mappers = mappers(Set.of(preferred.version()));
    } else {
      log.info("{} is converted with {}", type.getTypeName(), preferred.description());
    }
    return new PayloadFormat(type, classes, mappers);
  }

  /** Returns the mappers of the given versions, in the order of preference. */
  private List<PayloadMapper> mappers(Set<Version> versions) {
    List<PayloadMapper> mappers = new ArrayList<>(beans);
    mappers.removeIf(bean -> !versions.contains(bean.version()));
    boolean hasBean = !mappers.isEmpty();
    if (versions.contains(Version.JACKSON_2)) {
      mappers.add(
          Jackson2Mapper.standard(hasBean && mappers.getFirst().failsOnUnknownProperties()));
      rocketMqSpring.ifPresent(mappers::add);
    }
    if (versions.contains(Version.JACKSON_3) && !hasBean) {
      Jackson3Mapper.standard().ifPresent(mappers::add);
    }
    return mappers.stream().flatMap(this::withDatesOfRocketMq).toList();
  }

  private Stream<PayloadMapper> withDatesOfRocketMq(PayloadMapper mapper) {
    DateSettings dates = rocketMqSpring.map(PayloadMapper::dates).orElse(DateSettings.STANDARD);
    String description = mapper.description() + ", with the dates of RocketMQTemplate";
    return mapper.dates().equals(dates)
        ? Stream.of(mapper)
        : Stream.of(mapper.with(dates, description), mapper);
  }
}
