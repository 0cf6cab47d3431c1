package dev.lanekeeper.producer.read;

import java.nio.file.attribute.FileTime;

/** The attributes that reveal a change of a file without reading it. Immutable. */
public record FileState(long size, FileTime modified) {}
