package dev.lanekeeper.testing;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Makes a parameterized test a part of the conformance suite: it runs on each {@link TestDatabase},
 * whose engine is its argument.
 */
@Target({TYPE, METHOD})
@Retention(RUNTIME)
@MethodSource("dev.lanekeeper.testing.TestDatabase#engines")
public @interface EachDatabase {}
