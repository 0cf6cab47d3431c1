package dev.lanekeeper.spring.autoconfigure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.datatype.jsr310.deser.LocalDateTimeDeserializer;
import dev.lanekeeper.spring.PayloadConverter;
import dev.lanekeeper.spring.RecordedLog;
import java.io.IOException;
import java.text.SimpleDateFormat;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.apache.rocketmq.spring.support.RocketMQMessageConverter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.messaging.Message;
import org.springframework.messaging.converter.CompositeMessageConverter;
import org.springframework.messaging.converter.MappingJackson2MessageConverter;
import org.springframework.messaging.converter.MessageConverter;
import org.springframework.messaging.support.GenericMessage;
import tools.jackson.databind.PropertyNamingStrategies.KebabCaseStrategy;
import tools.jackson.databind.json.JsonMapper;

/** Which mapper converts a payload. */
class JacksonConverterTest {
  private static final LocalDateTime NOON = LocalDateTime.of(2026, 1, 2, 12, 0);
  private static final TimeZone SHANGHAI = TimeZone.getTimeZone(ZoneOffset.ofHours(8));

  @AutoClose private final GenericApplicationContext context = new GenericApplicationContext();
  @AutoClose private final RecordedLog log = new RecordedLog();

  record Purchase(int totalCents, LocalDateTime paidAt) {}

  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  record OfJackson2(int totalCents) {}

  @tools.jackson.databind.annotation.JsonNaming(KebabCaseStrategy.class)
  record OfJackson3(int totalCents) {}

  record Basket(List<OfJackson2> items) {}

  record Mixed(OfJackson2 old, OfJackson3 current) {}

  /** Only Jackson 2 fills a list through its getter. */
  static class Tagged {
    private final List<String> list = new ArrayList<>();

    public List<String> getTags() {
      return list;
    }
  }

  @Test
  void annotationsOfJackson2ApplyWithoutAMapperBean() throws IOException {
    assertThat(read(converter(), "{'total_cents': 500}", OfJackson2.class))
        .isEqualTo(new OfJackson2(500));
    assertThat(log.linesWith("OfJackson2"))
        .singleElement()
        .asString()
        .startsWith("INFO")
        .endsWith("a default mapper of Jackson 2");
  }

  @Test
  void nestedAnnotationsOfJackson2ApplyNextToAMapperOfJackson3() throws IOException {
    PayloadConverter converter = converter(JsonMapper.shared());
    List<OfJackson2> items = List.of(new OfJackson2(500));

    assertThat(read(converter, "{'items': [{'total_cents': 500}]}", Basket.class))
        .isEqualTo(new Basket(items));
    assertThat(converter.write(items)).asString(UTF_8).isEqualTo("[{\"total_cents\":500}]");
  }

  @Test
  void annotationsOfJackson3ApplyNextToAMapperOfJackson2() throws IOException {
    assertThat(read(converter(webMapper()), "{'total-cents': 500}", OfJackson3.class))
        .isEqualTo(new OfJackson3(500));
  }

  @Test
  void annotationsOfBothVersionsCauseAWarning() {
    converter().formatOf(Mixed.class);

    assertThat(log.linesWith("both Jackson 2 and Jackson 3"))
        .singleElement()
        .asString()
        .startsWith("WARN");
  }

  @Test
  void severalMappersWithoutAPrimaryOneCauseAWarning() {
    converter(webMapper(), webMapper());

    assertThat(log.linesWith("@Primary")).singleElement().asString().startsWith("WARN");
  }

  @Test
  void classWithoutAnnotationsIsReadAsByTheOldListener() throws IOException {
    assertThat(read(converter(), "{'tags': ['a'], 'other': 1}", Tagged.class))
        .isInstanceOfSatisfying(
            Tagged.class, tagged -> assertThat(tagged.getTags()).containsExactly("a"));
  }

  @Test
  void mapperOfJackson3TakesPrecedence() throws IOException {
    JsonMapper kebab = JsonMapper.builder().propertyNamingStrategy(new KebabCaseStrategy()).build();

    assertThat(converter(kebab, webMapper()).write(new Purchase(5, NOON)))
        .asString(UTF_8)
        .contains("total-cents");
  }

  @Test
  void dateFormatsOfTheWebMapperAndOfRocketMqTemplateAreRead() throws IOException {
    PayloadConverter converter = converter(webMapper());

    for (String date : List.of("2026-01-02 12:00", "2026-01-02T12:00:00")) {
      assertThat(read(converter, "{'totalCents': 5, 'paidAt': '" + date + "'}", Purchase.class))
          .isEqualTo(new Purchase(5, NOON));
    }
  }

  @Test
  void namesOfTheWebMapperAndOfRocketMqTemplateAreRead() throws IOException {
    PayloadConverter converter = converter(snakeCaseMapper());

    for (String name : List.of("total_cents", "totalCents")) {
      assertThat(read(converter, "{'" + name + "': 500}", Purchase.class))
          .hasFieldOrPropertyWithValue("totalCents", 500);
    }
  }

  @Test
  void invalidBodyIsNotPassedToAMapperThatWouldSkipItsMembers() {
    PayloadConverter converter = converter(snakeCaseMapper(), new RocketMQMessageConverter());

    assertThatThrownBy(
            () -> read(converter, "{'total_cents': 5, 'paid_at': 'never'}", Purchase.class))
        .hasMessageContaining("never");
  }

  @Test
  void strictMapperStaysStrictWithoutRocketMqSpring() {
    PayloadConverter converter = converter(new ObjectMapper());

    assertThatThrownBy(() -> read(converter, "{'total': 5}", OfJackson2.class))
        .hasMessageContaining("Unrecognized field");
  }

  @Test
  void converterOfRocketMqSpringReadsWhatOthersRefuse() throws IOException {
    PayloadConverter converter = converter(new ObjectMapper(), new RocketMQMessageConverter());

    assertThat(read(converter, "{'total_cents': 5, 'other': 1}", OfJackson2.class))
        .isEqualTo(new OfJackson2(5));
  }

  record Payment(@JsonFormat(pattern = "yyyy-MM-dd HH:mm:ss") Date paidAt) {}

  record Shipment(Date sentAt, OffsetDateTime dueAt) {}

  /** Jackson cannot {@code copy()} such a subclass. */
  static class WebMapper extends ObjectMapper {
    private static final long serialVersionUID = 1L;
  }

  /** What {@code spring.jackson.time-zone} makes of the mappers of Spring Boot 3 and 4. */
  static Stream<Arguments> mappersInShanghai() {
    return Stream.of(null, "yyyy-MM-dd HH:mm:ss", "yyyy-MM-dd")
        .flatMap(pattern -> {
          ObjectMapper old = new WebMapper().registerModule(new JavaTimeModule());
          JsonMapper.Builder current = JsonMapper.builder();
          if (pattern != null) {
            old.setDateFormat(new SimpleDateFormat(pattern, Locale.ROOT));
            current.defaultDateFormat(new SimpleDateFormat(pattern, Locale.ROOT));
          }
          return Stream.of(old.setTimeZone(SHANGHAI), current.defaultTimeZone(SHANGHAI).build());
        })
        .flatMap(mapper -> Stream.of(arguments(mapper, true), arguments(mapper, false)));
  }

  @ParameterizedTest
  @MethodSource("mappersInShanghai")
  void datesMeanTheSameAsForRocketMqSpring(Object mapper, boolean keepsRocketMqSpring)
      throws IOException {
    RocketMQMessageConverter old = new RocketMQMessageConverter();

    assertSameDates(old, keepsRocketMqSpring ? converter(mapper, old) : converter(mapper));
  }

  @Test
  void datesFollowACustomizedMapperOfRocketMqSpring() throws IOException {
    RocketMQMessageConverter old = new RocketMQMessageConverter();
    ((CompositeMessageConverter) old.getMessageConverter())
        .getConverters().stream()
            .filter(MappingJackson2MessageConverter.class::isInstance)
            .map(MappingJackson2MessageConverter.class::cast)
            .forEach(jackson -> jackson.getObjectMapper().setTimeZone(SHANGHAI));

    assertSameDates(old, converter(old));
  }

  @Test
  void dateInTheApplicationsOwnFormatKeepsItsTimeZone() throws IOException {
    ObjectMapper mapper =
        new ObjectMapper()
            .registerModule(new JavaTimeModule())
            .setDateFormat(new SimpleDateFormat("yyyy-MM-dd HH:mm:ss", Locale.ROOT))
            .setTimeZone(SHANGHAI);

    assertThat(read(converter(mapper), "{'sentAt': '2026-01-02 20:00:00'}", Shipment.class))
        .hasFieldOrPropertyWithValue("sentAt", Date.from(NOON.toInstant(ZoneOffset.UTC)));
  }

  @Test
  void mapperOfTheApplicationKeepsItsTimeZone() throws IOException {
    ObjectMapper mapper = new ObjectMapper().setTimeZone(SHANGHAI);
    Payment payment = new Payment(Date.from(NOON.toInstant(ZoneOffset.UTC)));

    assertThat(converter(mapper).write(payment)).asString(UTF_8).contains("12:00:00");
    assertThat(mapper.writeValueAsString(payment)).contains("20:00:00");
  }

  private static void assertSameDates(RocketMQMessageConverter old, PayloadConverter converter)
      throws IOException {
    MessageConverter template = old.getMessageConverter();
    Date date = Date.from(NOON.toInstant(ZoneOffset.UTC));
    for (Object payload :
        List.of(new Payment(date), new Shipment(date, NOON.atOffset(ZoneOffset.ofHours(2))))) {
      Class<?> type = payload.getClass();
      Message<?> sent = requireNonNull(template.toMessage(payload, null));
      Object before = requireNonNull(template.fromMessage(sent, type));

      assertThat(converter.read((byte[]) sent.getPayload(), type)).isEqualTo(before);
      assertThat(template.fromMessage(new GenericMessage<>(converter.write(payload)), type))
          .isEqualTo(before);
    }
  }

  private static ObjectMapper webMapper() {
    DateTimeFormatter format = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);
    return new ObjectMapper()
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .registerModule(
            new SimpleModule()
                .addDeserializer(LocalDateTime.class, new LocalDateTimeDeserializer(format)));
  }

  private static ObjectMapper snakeCaseMapper() {
    return webMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
  }

  private JacksonConverter converter(Object... beans) {
    for (int i = 0; i < beans.length; i++) {
      context.getBeanFactory().registerSingleton("bean" + i, beans[i]);
    }
    context.refresh();
    return new JacksonConverter(context);
  }

  private static @Nullable Object read(PayloadConverter converter, String json, Class<?> type)
      throws IOException {
    return converter.read(json.replace('\'', '"').getBytes(UTF_8), type);
  }
}
