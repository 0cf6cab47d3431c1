/**
 * Pull mode, on RocketMQ's classic client. The engine finds this module on the class path, so
 * applications call none of its classes.
 */
@NullMarked
package dev.lanekeeper.pull;

import org.jspecify.annotations.NullMarked;
