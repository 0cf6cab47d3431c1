/** Packaged Spring Boot services with the starter. */
@NullMarked
package dev.lanekeeper.e2e.spring;

import org.jspecify.annotations.NullMarked;
