/**
 * Reports and actions for operators. Every change to a group is made under the group's row lock.
 */
@NullMarked
package dev.lanekeeper.engine.internal.operate;

import org.jspecify.annotations.NullMarked;
