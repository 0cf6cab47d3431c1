package dev.lanekeeper.worker.handler;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.program.FileNames;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A handler in one Java source file. Immutable. */
record HandlerSource(Path file) {

  /** Returns the source file that a value of {@code --handler} names, if it names one. */
  static Optional<HandlerSource> named(String name) {
    return name.endsWith(".java")
        ? Optional.of(new HandlerSource(FileNames.parse(name)))
        : Optional.empty();
  }

  /**
   * Compiles the file in memory, and returns its handler.
   *
   * @throws ProgramException if it cannot be compiled, or has not exactly one handler
   */
  HandlerCandidate compile(ClassLoader shared) {
    String source = read();
    if (ModuleLayer.boot().findModule("jdk.compiler").isEmpty()) {
      throw invalid(
          "this Java runtime has no compiler. Build a jar with a JDK: javac -parameters -cp worker.jar -d classes "
              + file
              + " && jar cf handler.jar -C classes . Then run with --handlers-path handler.jar --handler CLASS");
    }
    List<HandlerClass> handlers =
        SourceCompiler.compile(file, source, shared).stream()
            .filter(type -> type.getEnclosingClass() == null)
            .map(HandlerClass::new)
            .filter(HandlerClass::isHandler)
            .toList();
    if (handlers.size() != 1) {
      throw invalid(
          "exactly one top-level class must implement MessageHandler; found: "
              + handlers.stream().map(HandlerClass::name).sorted().toList());
    }
    return handlers.get(0).candidate(file);
  }

  private String read() {
    try {
      return Files.readString(file).replaceFirst("^\\uFEFF", "");
    } catch (NoSuchFileException missing) {
      throw invalid("there is no such file");
    } catch (CharacterCodingException otherEncoding) {
      throw invalid("save the file as UTF-8");
    } catch (IOException unreadable) {
      throw invalid("it cannot be read: " + unreadable);
    }
  }

  private ProgramException invalid(String reason) {
    return new ProgramException(ExitCode.CONFIGURATION, "--handler " + file + ": " + reason);
  }
}
