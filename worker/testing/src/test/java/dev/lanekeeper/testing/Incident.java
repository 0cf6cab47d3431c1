package dev.lanekeeper.testing;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Marks the test that causes a runbook's symptom, follows the runbook, and checks the result. Every
 * runbook has one.
 */
@Target(METHOD)
@Retention(RUNTIME)
public @interface Incident {
  /** The runbook's anchor in ops/README.md. */
  String[] value();
}
