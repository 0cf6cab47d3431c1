package dev.lanekeeper.program.help;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Groups the list of a program's commands by purpose. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface CommandGroups {
  Group[] value();

  /** A heading with its commands. */
  @interface Group {
    String title();

    String[] commands();
  }
}
