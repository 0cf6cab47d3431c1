package dev.lanekeeper.worker.handler;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.ShellWord;
import dev.lanekeeper.program.FileNames;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A handler in a Java source file. Immutable. */
record HandlerSource(Path file) {
  /** Compiles for the Java of our image, also with a newer JDK. */
  static final String JAVAC = "javac --release 25 -parameters";

  /** Returns the source file that a value of {@code --handler} names, if it names one. */
  static Optional<HandlerSource> named(String name) {
    return name.endsWith(".java")
        ? Optional.of(new HandlerSource(FileNames.parse(name)))
        : Optional.empty();
  }

  /**
   * Returns the existing source file that a value of {@code --handler} would name with its
   * extension.
   */
  static Optional<HandlerSource> meantBy(String name) {
    return new File(name + ".java").isFile() ? named(name + ".java") : Optional.empty();
  }

  /**
   * Compiles the file in memory, and returns its handler.
   *
   * @throws ProgramException if it cannot be compiled, or has not exactly one handler
   */
  HandlerCandidate compile(List<JarSet> libraries) {
    if (!Files.exists(file)) {
      throw invalid("there is no such file");
    }
    if (ModuleLayer.boot().findModule("jdk.compiler").isEmpty()) {
      throw invalid(
          "this Java runtime has no compiler. Build a jar with a JDK: "
              + JAVAC
              + " -cp worker.jar -sourcepath "
              + ShellWord.of(Objects.toString(file.getParent(), "."))
              + " -d classes "
              + ShellWord.of(file.toString())
              + " && jar cf handler.jar -C classes . Then run with --handlers-path handler.jar --handler CLASS");
    }
    SourceCompiler.Result compiled = SourceCompiler.compile(file, libraries);
    List<HandlerClass> handlers =
        compiled.mainClasses().stream()
            .filter(type -> type.getEnclosingClass() == null)
            .map(HandlerClass::new)
            .filter(HandlerClass::isHandler)
            .toList();
    if (handlers.size() != 1) {
      throw invalid(
          "exactly one top-level class must implement MessageHandler; found: "
              + handlers.stream().map(HandlerClass::name).sorted().toList());
    }
    return handlers.getFirst().candidate(compiled.code());
  }

  private ProgramException invalid(String reason) {
    return new ProgramException(ErrorCategory.CONFIGURATION, "--handler " + file + ": " + reason);
  }
}
