package dev.lanekeeper.spring.autoconfigure;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.util.StdDateFormat;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.apache.rocketmq.spring.support.RocketMQMessageConverter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.messaging.converter.CompositeMessageConverter;
import org.springframework.messaging.converter.MappingJackson2MessageConverter;
import org.springframework.util.ClassUtils;

/** A mapper of Jackson 2, which Spring Boot 3 and rocketmq-spring use. Thread-safe. */
record Jackson2Mapper(ObjectMapper mapper, String description) implements PayloadMapper {
  /** Returns a mapper for the formats that {@code RocketMQTemplate} writes by default. */
  static PayloadMapper standard(boolean failsOnUnknownProperties) {
    return new Jackson2Mapper(
        JsonMapper.builder()
            .addModules(new JavaTimeModule(), new Jdk8Module())
            .configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, failsOnUnknownProperties)
            .enable(
                DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(
                SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS,
                SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .build(),
        "a default mapper of Jackson 2");
  }

  /** Returns the mapper with which the listeners of rocketmq-spring read, if there is one. */
  static Optional<PayloadMapper> ofRocketMqSpring(ApplicationContext context) {
    return ClassUtils.isPresent(
            "org.apache.rocketmq.spring.support.RocketMQMessageConverter", context.getClassLoader())
        ? RocketMqSpring.mapper(context)
        : Optional.empty();
  }

  @Override
  public Version version() {
    return Version.JACKSON_2;
  }

  @Override
  public @Nullable Object read(byte[] body, Type type) throws IOException {
    return mapper.readValue(body, mapper.constructType(type));
  }

  @Override
  public byte[] write(Object payload) throws IOException {
    return mapper.writeValueAsBytes(payload);
  }

  @Override
  public Stream<String> propertyNames(Class<?> type) {
    return mapper
        .getDeserializationConfig()
        .introspect(mapper.constructType(type))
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
    SerializationConfig config = mapper.getSerializationConfig();
    return new DateSettings(
        config.getTimeZone().toZoneId(),
        Optional.of(config.getDateFormat()).filter(format -> !(format instanceof StdDateFormat)));
  }

  @Override
  public PayloadMapper with(DateSettings dates, String description) {
    ObjectMapper copy = new Copy(mapper);
    if (!dates.format().equals(dates().format())) { // The setter also turns timestamps off.
      copy.setDateFormat(dates.format().orElse(StdDateFormat.instance));
    }
    return new Jackson2Mapper(copy.setTimeZone(TimeZone.getTimeZone(dates.zone())), description);
  }

  /** {@link ObjectMapper#copy} throws for an application's subclass. */
  private static final class Copy extends ObjectMapper {
    private static final long serialVersionUID = 1L;

    Copy(ObjectMapper original) {
      super(original);
    }
  }

  /** Is loaded only if rocketmq-spring is on the class path. */
  private static final class RocketMqSpring {
    static Optional<PayloadMapper> mapper(ApplicationContext context) {
      return Stream.ofNullable(
              context.getBeanProvider(RocketMQMessageConverter.class).getIfUnique())
          .map(RocketMQMessageConverter::getMessageConverter)
          .flatMap(converter ->
              converter instanceof CompositeMessageConverter composite
                  ? composite.getConverters().stream()
                  : Stream.of(converter))
          .filter(MappingJackson2MessageConverter.class::isInstance)
          .map(converter -> ((MappingJackson2MessageConverter) converter).getObjectMapper())
          .findFirst()
          .map(mapper -> new Jackson2Mapper(mapper, "the mapper of rocketmq-spring (Jackson 2)"));
    }
  }
}
