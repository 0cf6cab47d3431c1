/** Connects the engine to an application's beans, properties and transactions. Internal. */
@NullMarked
package dev.lanekeeper.spring.autoconfigure;

import org.jspecify.annotations.NullMarked;
