package dev.lanekeeper.worker.handler;

import java.net.URLClassLoader;
import java.nio.file.Path;

/**
 * A user's jars or compiled source files. Immutable.
 *
 * @param origin the path that the user has given
 * @param digest changes with the code, but not with its place or the time of its build
 */
record LoadedCode(Path origin, URLClassLoader classLoader, String digest) {}
