package dev.lanekeeper.spring.autoconfigure;

import java.lang.reflect.Type;
import java.util.Optional;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.StdDateFormat;

/** A mapper of Jackson 3, which Spring Boot 4 uses. Thread-safe. */
record Jackson3Mapper(JsonMapper mapper, String description) implements PayloadMapper {
  /** Returns the default mapper, unless the application's jackson-annotations is too old for it. */
  static Optional<PayloadMapper> standard() {
    try {
      return Optional.of(new Jackson3Mapper(JsonMapper.shared(), "a default mapper of Jackson 3"));
    } catch (LinkageError _) {
      return Optional.empty();
    }
  }

  @Override
  public Version version() {
    return Version.JACKSON_3;
  }

  @Override
  public @Nullable Object read(byte[] body, Type type) {
    return mapper.readValue(body, mapper.constructType(type));
  }

  @Override
  public byte[] write(Object payload) {
    return mapper.writeValueAsBytes(payload);
  }

  @Override
  public Stream<String> propertyNames(Class<?> type) {
    ClassIntrospector introspector = mapper.deserializationConfig().classIntrospectorInstance();
    JavaType javaType = mapper.constructType(type);
    return introspector
        .introspectForDeserialization(javaType, introspector.introspectClassAnnotations(javaType))
        .findProperties()
        .stream()
        .map(BeanPropertyDefinition::getName);
  }

  @Override
  public boolean failsOnUnknownProperties() {
    return mapper.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  }

  @Override
  public DateSettings dates() {
    SerializationConfig config = mapper.serializationConfig();
    return new DateSettings(
        config.getTimeZone().toZoneId(),
        Optional.of(config.getDateFormat()).filter(format -> !(format instanceof StdDateFormat)));
  }

  @Override
  public PayloadMapper with(DateSettings dates, String description) {
    JsonMapper.Builder copy = mapper.rebuild();
    if (!dates.format().equals(dates().format())) { // The setter also turns timestamps off.
      copy.defaultDateFormat(dates.format().orElse(StdDateFormat.instance));
    }
    return new Jackson3Mapper(
        copy.defaultTimeZone(TimeZone.getTimeZone(dates.zone())).build(), description);
  }
}
