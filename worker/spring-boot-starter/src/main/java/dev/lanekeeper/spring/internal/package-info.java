/** Classes that the starter's packages share. They are not part of its API. */
@NullMarked
package dev.lanekeeper.spring.internal;

import org.jspecify.annotations.NullMarked;
