package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.HandlerSettings;
import dev.lanekeeper.api.MessageHandler;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Provides a handler that has no provider of its own, by calling its constructor. Not thread-safe.
 */
final class HandlerClass implements HandlerProvider {
  private final Class<?> type;
  private HandlerSettings settings = HandlerSettings.of(Map.of());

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

  boolean takesSettings() {
    return Stream.of(type.getDeclaredConstructors())
        .anyMatch(
            constructor ->
                List.of(constructor.getParameterTypes()).equals(List.of(HandlerSettings.class)));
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
  public void configure(HandlerSettings settings) {
    this.settings = settings;
  }

  @Override
  public MessageHandler create() throws ReflectiveOperationException {
    if (!isHandler()) {
      throw new IllegalStateException("it must be a concrete class that implements MessageHandler");
    }
    try {
      Constructor<?> constructor =
          takesSettings()
              ? type.getDeclaredConstructor(HandlerSettings.class)
              : type.getDeclaredConstructor();
      constructor.setAccessible(true);
      return (MessageHandler)
          (takesSettings() ? constructor.newInstance(settings) : constructor.newInstance());
    } catch (NoSuchMethodException missing) {
      throw new IllegalStateException(
          "it needs a constructor without parameters or with only HandlerSettings, or a HandlerProvider",
          missing);
    } catch (InvocationTargetException | ExceptionInInitializerError thrown) {
      throw new IllegalStateException(describe(thrown.getCause()), thrown);
    }
  }

  /** Describes a constructor's failure. The error of a setting is clear without its class. */
  private static String describe(@Nullable Throwable failure) {
    return failure != null && failure.getClass() == IllegalArgumentException.class
        ? HandlerCandidate.reason(failure)
        : String.valueOf(failure);
  }
}
