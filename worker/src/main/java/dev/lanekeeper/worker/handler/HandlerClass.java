package dev.lanekeeper.worker.handler;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.HandlerContext;
import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.MessageHandler;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Provides a handler that has no provider of its own, by calling its constructor. Not thread-safe.
 */
final class HandlerClass implements HandlerProvider {
  private final Class<?> type;
  private @Nullable HandlerContext context;

  HandlerClass(Class<?> type) {
    this.type = type;
  }

  /** Returns the named class, if the loader itself defines it. Runs none of its code. */
  static Optional<HandlerClass> find(String name, ClassLoader loader) {
    try {
      Class<?> type = Class.forName(name, false, loader);
      return loader.equals(type.getClassLoader())
          ? Optional.of(new HandlerClass(type))
          : Optional.empty();
    } catch (ClassNotFoundException absent) {
      return Optional.empty();
    }
  }

  boolean isHandler() {
    return MessageHandler.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers());
  }

  boolean takesResources() {
    return longestConstructors().stream()
        .anyMatch(constructor -> constructor.getParameterCount() > 0);
  }

  /**
   * Returns a warning for each unused constructor that takes a resource which the chosen one lacks.
   */
  Stream<HandlerWarning> constructorWarnings() {
    return longestConstructors().stream()
        .flatMap(chosen ->
            usableConstructors().stream()
                .filter(other ->
                    !List.of(chosen.getParameterTypes())
                        .containsAll(List.of(other.getParameterTypes())))
                .map(other -> unusedWarning(signature(chosen), signature(other))));
  }

  private HandlerWarning unusedWarning(String chosen, String unused) {
    String remedy = "leave only the constructor that the worker should call";
    return new HandlerWarning(
        String.format(
            Locale.ROOT,
            "handler '%s' is created with %s, so %s is not called; %s",
            name(),
            chosen,
            unused,
            remedy),
        "the handler does not get the parameters of the other constructor",
        remedy);
  }

  private static String signature(Constructor<?> constructor) {
    return Stream.of(constructor.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(
            Collectors.joining(", ", constructor.getDeclaringClass().getSimpleName() + "(", ")"));
  }

  private List<Constructor<?>> usableConstructors() {
    return Stream.of(type.getDeclaredConstructors())
        .filter(constructor ->
            Stream.of(constructor.getParameterTypes()).allMatch(CreationContext::recognizes))
        .toList();
  }

  /** Returns the usable constructors with the most parameters. */
  private List<Constructor<?>> longestConstructors() {
    List<Constructor<?>> usable = usableConstructors();
    int most = usable.stream().mapToInt(Constructor::getParameterCount).max().orElse(0);
    return usable.stream().filter(constructor -> constructor.getParameterCount() == most).toList();
  }

  HandlerCandidate candidate(LoadedCode code) {
    return new HandlerCandidate(name(), types(), this, Optional.of(code));
  }

  @Override
  public String name() {
    return type.getName();
  }

  @Override
  public Set<String> types() {
    return Set.of();
  }

  @Override
  public int apiVersion() {
    return API_VERSION;
  }

  @Override
  public void initialize(HandlerContext context) {
    this.context = context;
  }

  @Override
  public MessageHandler create() throws ReflectiveOperationException {
    if (!isHandler()) {
      throw new IllegalStateException("it must be a concrete class that implements MessageHandler");
    }
    List<Constructor<?>> constructors = longestConstructors();
    if (constructors.isEmpty()) {
      throw new IllegalStateException(
          "it needs a constructor without parameters or with any of "
              + CreationContext.TYPES
              + ", or a HandlerProvider");
    }
    if (constructors.size() > 1) {
      throw new IllegalStateException(
          "several of its constructors fit equally; leave only one of " + constructors);
    }
    Constructor<?> constructor = constructors.getFirst();
    constructor.setAccessible(true);
    Object[] arguments =
        Stream.of(constructor.getParameterTypes())
            .<Object>map(requireNonNull(context)::get)
            .toArray();
    try {
      return (MessageHandler) constructor.newInstance(arguments);
    } catch (InvocationTargetException | ExceptionInInitializerError thrown) {
      throw new IllegalStateException(describe(thrown.getCause()), thrown);
    }
  }

  /** Describes a constructor's failure. The error of a setting is clear without its class. */
  private static String describe(@Nullable Throwable failure) {
    return failure != null
            && (failure.getClass() == IllegalArgumentException.class
                || failure instanceof LinkageError)
        ? HandlerCandidate.reason(failure)
        : String.valueOf(failure);
  }
}
