/** Tests backward compatibility with the data, commands and handlers of released versions. */
@NullMarked
package dev.lanekeeper.worker.released;

import org.jspecify.annotations.NullMarked;
