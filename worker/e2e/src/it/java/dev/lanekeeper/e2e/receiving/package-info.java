/** The modes of receiving, and what brokers do. */
@NullMarked
package dev.lanekeeper.e2e.receiving;

import org.jspecify.annotations.NullMarked;
