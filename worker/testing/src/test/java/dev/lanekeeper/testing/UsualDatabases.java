package dev.lanekeeper.testing;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Like {@link EachDatabase}, for slow tests. They run on MariaDB only with {@code -Plong}, since
 * faster tests cover the same statements.
 */
@Target({TYPE, METHOD})
@Retention(RUNTIME)
@Tag("databases")
@ArgumentsSource(TierDatabases.Usual.class)
public @interface UsualDatabases {}
