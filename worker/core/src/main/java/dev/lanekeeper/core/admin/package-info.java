/** The admin client: reads routes, settings and backlogs at the brokers, and resets offsets. */
@NullMarked
package dev.lanekeeper.core.admin;

import org.jspecify.annotations.NullMarked;
