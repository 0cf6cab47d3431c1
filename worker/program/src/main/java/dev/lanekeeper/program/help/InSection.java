package dev.lanekeeper.program.help;

import dev.lanekeeper.common.settings.Section;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Assigns the options of a class to a help section. An annotation on a field takes precedence. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD})
public @interface InSection {
  Section value();
}
