/** Raw messages, the rules that locate their keys, and their decoding. */
@NullMarked
package dev.lanekeeper.engine.internal.message;

import org.jspecify.annotations.NullMarked;
