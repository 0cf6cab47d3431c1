package dev.lanekeeper.program.broker;

import dev.lanekeeper.common.broker.Endpoints;
import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads {@link Endpoints} for picocli. */
public final class EndpointsConverter implements ITypeConverter<Endpoints> {
  @Override
  public Endpoints convert(String text) {
    return convert(text, Endpoints::parse);
  }

  /** Reads a list of NameServer addresses. The list may contain several host names. */
  public static final class Hosts implements ITypeConverter<Endpoints> {
    @Override
    public Endpoints convert(String text) {
      return EndpointsConverter.convert(text, Endpoints::parseHostsOrNone);
    }
  }

  private static Endpoints convert(String text, Function<String, Endpoints> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException malformed) {
      throw new TypeConversionException(String.valueOf(malformed.getMessage()));
    }
  }
}
