package dev.lanekeeper.spring.autoconfigure;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lanekeeper.spring.PayloadConverter;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates a payload converter from the application's Jackson mapper. Spring Boot 4 configures
 * Jackson 3, and Spring Boot 3 configures Jackson 2. Stateless.
 */
final class JacksonConverters {
  private JacksonConverters() {}

  /** Returns a converter for the unique or primary mapper bean, or else for a default mapper. */
  static PayloadConverter of(ApplicationContext context) {
    boolean hasJackson2 =
        ClassUtils.isPresent(
            "com.fasterxml.jackson.databind.ObjectMapper", context.getClassLoader());
    return Optional.ofNullable(context.getBeanProvider(JsonMapper.class).getIfUnique())
        .<PayloadConverter>map(Jackson3::new)
        .or(() -> hasJackson2 ? Jackson2.find(context) : Optional.empty())
        .orElseGet(() -> new Jackson3(JsonMapper.shared()));
  }

  private record Jackson3(JsonMapper mapper) implements PayloadConverter {
    @Override
    public @Nullable Object read(byte[] body, Type type) {
      return mapper.readValue(body, mapper.constructType(type));
    }

    @Override
    public byte[] write(Object payload) {
      return mapper.writeValueAsBytes(payload);
    }
  }

  private record Jackson2(ObjectMapper mapper) implements PayloadConverter {
    static Optional<PayloadConverter> find(ApplicationContext context) {
      return Optional.ofNullable(context.getBeanProvider(ObjectMapper.class).getIfUnique())
          .map(Jackson2::new);
    }

    @Override
    public @Nullable Object read(byte[] body, Type type) throws IOException {
      return mapper.readValue(body, mapper.constructType(type));
    }

    @Override
    public byte[] write(Object payload) throws IOException {
      return mapper.writeValueAsBytes(payload);
    }
  }
}
