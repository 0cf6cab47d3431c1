/** The API for Spring Boot applications; start with {@link dev.lanekeeper.spring.LaneListener}. */
@NullMarked
package dev.lanekeeper.spring;

import org.jspecify.annotations.NullMarked;
