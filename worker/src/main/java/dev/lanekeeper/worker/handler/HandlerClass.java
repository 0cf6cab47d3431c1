package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.MessageHandler;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Provides a handler that has no provider of its own, by calling its constructor. Immutable. */
record HandlerClass(Class<?> type) implements HandlerProvider {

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

  HandlerCandidate candidate(Path origin) {
    return new HandlerCandidate(
        name(), types(), origin.toString(), this, Optional.of(type.getClassLoader()));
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
  public MessageHandler create() throws ReflectiveOperationException {
    if (!isHandler()) {
      throw new IllegalStateException("it must be a concrete class that implements MessageHandler");
    }
    try {
      Constructor<?> constructor = type.getDeclaredConstructor();
      constructor.setAccessible(true);
      return (MessageHandler) constructor.newInstance();
    } catch (NoSuchMethodException missing) {
      throw new IllegalStateException(
          "it needs a constructor without parameters, or a HandlerProvider", missing);
    } catch (InvocationTargetException | ExceptionInInitializerError thrown) {
      throw new IllegalStateException(String.valueOf(thrown.getCause()), thrown);
    }
  }
}
