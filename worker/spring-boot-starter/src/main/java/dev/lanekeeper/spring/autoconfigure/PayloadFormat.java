package dev.lanekeeper.spring.autoconfigure;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts one type of payload. The first mapper writes it. A body is read by the first mapper that
 * can, because producers such as {@code RocketMQTemplate} have other formats than the application's
 * web layer. Thread-safe.
 *
 * <p>Most mappers skip unknown members, and leave a property 0 or null. A mapper is therefore not
 * used for a body whose member names suit another mapper better.
 */
final class PayloadFormat {
  private static final Logger log = LoggerFactory.getLogger(PayloadFormat.class);
  private static final JsonFactory JSON = new JsonFactory();

  private final Type type;
  private final List<Candidate> candidates;
  private final boolean namesDiffer;
  private final Set<String> usedFallbacks = ConcurrentHashMap.newKeySet();

  /** A mapper with the names of all properties in the payload, as it spells them and in general. */
  private record Candidate(PayloadMapper mapper, Set<String> names, Set<String> normalizedNames) {
    static Candidate of(PayloadMapper mapper, PayloadClasses classes) {
      Set<String> names = classes.stream().flatMap(type -> names(mapper, type)).collect(toSet());
      return new Candidate(
          mapper, names, names.stream().map(Candidate::normalize).collect(toSet()));
    }

    private static Stream<String> names(PayloadMapper mapper, Class<?> type) {
      try {
        return mapper.propertyNames(type);
      } catch (RuntimeException _) {
        // The class may have a custom deserializer. If not, reading a body reports the problem.
        return Stream.empty();
      }
    }

    private static String normalize(String name) {
      return name.replace("_", "").replace("-", "").replace(".", "").toLowerCase(Locale.ROOT);
    }

    /** Returns the number of members that are properties in another naming style. */
    long misspelled(Set<String> members) {
      return members.stream()
          .filter(name -> !names.contains(name) && normalizedNames.contains(normalize(name)))
          .count();
    }

    boolean knowsAsManyAs(Candidate other, Set<String> members) {
      return members.stream().filter(other.names::contains).allMatch(names::contains);
    }
  }

  /** Creates a format from at least one mapper, in the order of preference. */
  PayloadFormat(Type type, PayloadClasses classes, List<PayloadMapper> mappers) {
    this.type = type;
    this.candidates = mappers.stream().map(mapper -> Candidate.of(mapper, classes)).toList();
    this.namesDiffer = candidates.stream().map(Candidate::names).distinct().count() > 1;
  }

  byte[] write(Object payload) throws IOException {
    return candidates.getFirst().mapper().write(payload);
  }

  /** Reads a body, or throws the exception of the first mapper that was tried. */
  @Nullable Object read(byte[] body) throws IOException {
    Exception first = null;
    for (Candidate candidate : namesDiffer ? suitedFor(memberNames(body)) : candidates) {
      try {
        Object payload = candidate.mapper().read(body, type);
        logFallback(candidate.mapper());
        return payload;
      } catch (IOException | RuntimeException failure) {
        first = first == null ? failure : first;
      }
    }
    if (first instanceof IOException checked) {
      throw checked;
    }
    throw (RuntimeException) requireNonNull(first);
  }

  private List<Candidate> suitedFor(Set<String> members) {
    long fewest =
        candidates.stream().mapToLong(each -> each.misspelled(members)).min().orElseThrow();
    List<Candidate> best =
        candidates.stream().filter(each -> each.misspelled(members) == fewest).toList();
    return best.stream().filter(each -> each.knowsAsManyAs(best.getFirst(), members)).toList();
  }

  private static Set<String> memberNames(byte[] body) {
    Set<String> names = new HashSet<>();
    try (JsonParser parser = JSON.createParser(body)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.FIELD_NAME) {
          names.add(parser.currentName());
        }
      }
      return names;
    } catch (IOException _) {
      return names; // The mapper reports the syntax error, or accepts the syntax.
    }
  }

  private void logFallback(PayloadMapper used) {
    PayloadMapper preferred = candidates.getFirst().mapper();
    if (!used.equals(preferred) && usedFallbacks.add(used.description())) {
      log.info(
          "a body of {} does not suit {}; such bodies are read with {}",
          type.getTypeName(),
          preferred.description(),
          used.description());
    }
  }
}
