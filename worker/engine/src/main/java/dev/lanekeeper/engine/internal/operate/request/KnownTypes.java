package dev.lanekeeper.engine.internal.operate.request;

import java.util.Set;
import java.util.function.Predicate;

/**
 * The message types that a worker's handler knows, although that of another worker may not.
 *
 * @param rejection a part of the error with which handlers reject an unknown type
 */
public record KnownTypes(String rejection, Predicate<String> isKnown) {
  /** Returns a copy that also knows the given types. */
  public KnownTypes and(Set<String> types) {
    return new KnownTypes(rejection, isKnown.or(types::contains));
  }
}
