package dev.lanekeeper.testing;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Makes a parameterized test a part of the conformance suite: it runs on each database, whose
 * product is its argument.
 */
@Target({TYPE, METHOD})
@Retention(RUNTIME)
@Tag("databases")
@ArgumentsSource(TierDatabases.class)
public @interface EachDatabase {}
