/** How the programs connect: options, drivers, their own pool, and the embedded H2. */
@NullMarked
package dev.lanekeeper.program.database;

import org.jspecify.annotations.NullMarked;
