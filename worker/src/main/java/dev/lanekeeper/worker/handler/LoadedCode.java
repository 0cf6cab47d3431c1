package dev.lanekeeper.worker.handler;

import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A user's jars or compiled source files. Immutable.
 *
 * @param origin the path that the user has given
 * @param digest changes with the code, but not with its place or the time of its build
 * @param jars where the handler comes from; empty for a source file
 */
record LoadedCode(Path origin, URLClassLoader classLoader, String digest, Optional<JarSet> jars) {}
