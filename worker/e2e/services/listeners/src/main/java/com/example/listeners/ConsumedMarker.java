package com.example.listeners;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;

/** Marks events as consumed in a cache, and skips those that it has marked. */
@Aspect
public class ConsumedMarker {

  /** Selects a method for the aspect. */
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Once {}

  private final Set<Object> consumed = ConcurrentHashMap.newKeySet();

  @Around("@annotation(com.example.listeners.ConsumedMarker.Once)")
  public void skipConsumed(ProceedingJoinPoint call) throws Throwable {
    Object key = List.of(call.getTarget(), call.getArgs()[0]);
    if (!consumed.contains(key)) {
      call.proceed();
      consumed.add(key);
    }
  }
}
