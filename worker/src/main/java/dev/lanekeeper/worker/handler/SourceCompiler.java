package dev.lanekeeper.worker.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.JavaFileObject.Kind;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;

/**
 * Compiles one source file in memory. It sees only the classes that {@link SharedClassLoader}
 * provides, so another import fails now instead of at the first message. Stateless.
 */
final class SourceCompiler {
  private static final List<String> OPTIONS = List.of("-proc:none", "-g", "-parameters");
  private static final int MAX_ERRORS = 5;

  private SourceCompiler() {}

  /**
   * Returns the classes of the source, which are not initialized.
   *
   * @throws ProgramException with the file and line of each error
   */
  static List<Class<?>> compile(Path file, String source, ClassLoader shared) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    CompiledClasses classes = new CompiledClasses(file, shared);
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(diagnostics, Locale.ROOT, UTF_8)) {
      files.setLocationFromPaths(
          StandardLocation.CLASS_PATH,
          List.of(jarOf(MessageHandler.class), jarOf(Handle.class), jarOf(Logger.class)));
      files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
      List<Source> sources = List.of(new Source(file, source));
      if (!compiler
          .getTask(null, new MemoryFiles(files, classes), diagnostics, OPTIONS, null, sources)
          .call()) {
        throw new ProgramException(ExitCode.CONFIGURATION, describe(file, diagnostics));
      }
      return classes.loadAll();
    } catch (IOException | URISyntaxException | ClassNotFoundException failure) {
      throw new IllegalStateException("cannot compile " + file, failure);
    }
  }

  private static Path jarOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private static String describe(Path file, DiagnosticCollector<JavaFileObject> diagnostics) {
    return diagnostics.getDiagnostics().stream()
        .filter(found -> found.getKind() == Diagnostic.Kind.ERROR)
        .limit(MAX_ERRORS)
        .map(error -> file + ":" + error.getLineNumber() + ": " + error.getMessage(Locale.ROOT))
        .map(error -> error.replaceAll("\\R", ", ").replaceAll(" +", " "))
        .collect(Collectors.joining("\n"));
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(Path file, String text) {
      super(file.toUri(), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }

    /** As with {@code java FILE}, a public class need not be named after its file. */
    @Override
    public boolean isNameCompatible(String simpleName, Kind kind) {
      return !simpleName.endsWith("-info");
    }
  }

  private static final class MemoryFiles extends ForwardingJavaFileManager<JavaFileManager> {
    private final CompiledClasses classes;

    MemoryFiles(JavaFileManager files, CompiledClasses classes) {
      super(files);
      this.classes = classes;
    }

    @Override
    public Iterable<JavaFileObject> list(
        JavaFileManager.Location location, String packageName, Set<Kind> kinds, boolean recurse)
        throws IOException {
      return location == StandardLocation.CLASS_PATH
              && !SharedClassLoader.isShared(packageName + ".")
          ? List.of()
          : super.list(location, packageName, kinds, recurse);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        JavaFileManager.Location location, String className, Kind kind, FileObject sibling) {
      return new SimpleJavaFileObject(URI.create("memory:/" + className + kind.extension), kind) {
        @Override
        public OutputStream openOutputStream() {
          return classes.bytes.computeIfAbsent(className, name -> new ByteArrayOutputStream());
        }
      };
    }
  }

  private static final class CompiledClasses extends ClassLoader {
    final Map<String, ByteArrayOutputStream> bytes = new ConcurrentHashMap<>();

    CompiledClasses(Path file, ClassLoader shared) {
      super("handler in " + file, shared);
    }

    List<Class<?>> loadAll() throws ClassNotFoundException {
      List<Class<?>> all = new ArrayList<>();
      for (String name : bytes.keySet()) {
        all.add(loadClass(name));
      }
      return all;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      ByteArrayOutputStream code = bytes.get(name);
      if (code == null) {
        throw new ClassNotFoundException(name);
      }
      return defineClass(name, code.toByteArray(), 0, code.size());
    }
  }
}
