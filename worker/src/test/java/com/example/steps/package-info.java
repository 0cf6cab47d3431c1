/** A user's handler for tests, which {@code StepsJar} packs into a jar. */
@NullMarked
package com.example.steps;

import org.jspecify.annotations.NullMarked;
