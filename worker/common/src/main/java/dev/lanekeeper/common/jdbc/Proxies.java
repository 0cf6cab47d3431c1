package dev.lanekeeper.common.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Creates the proxies that intercept JDBC calls. Stateless. */
public final class Proxies {
  private Proxies() {}

  /** Returns a proxy that is equal only to itself. */
  @SuppressWarnings("ReferenceEquality") // This defines equality.
  public static <T> T proxy(Class<T> type, InvocationHandler handler) {
    InvocationHandler withIdentity =
        (proxy, method, arguments) ->
            method.getName().equals("equals")
                ? proxy == arguments[0]
                : handler.invoke(proxy, method, arguments);
    return type.cast(
        Proxy.newProxyInstance(
            Proxies.class.getClassLoader(), new Class<?>[] {type}, withIdentity));
  }

  /** Calls a method by reflection, and throws the cause of an {@link InvocationTargetException}. */
  public static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }
}
