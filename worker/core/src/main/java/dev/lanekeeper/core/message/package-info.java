/** Raw messages, the rules that locate their keys, and their decoding. */
@NullMarked
package dev.lanekeeper.core.message;

import org.jspecify.annotations.NullMarked;
