package dev.lanekeeper.spring.autoconfigure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jsr310.deser.LocalDateTimeDeserializer;
import dev.lanekeeper.spring.PayloadConverter;
import dev.lanekeeper.spring.RecordedLog;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.rocketmq.spring.support.RocketMQMessageConverter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import tools.jackson.databind.PropertyNamingStrategies.KebabCaseStrategy;
import tools.jackson.databind.json.JsonMapper;

/** Which mapper converts a payload. */
class JacksonConverterTest {
  private static final LocalDateTime NOON = LocalDateTime.of(2026, 1, 2, 12, 0);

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
