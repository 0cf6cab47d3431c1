package dev.lanekeeper.worker.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.engine.internal.runtime.setup.ShortDigest;
import io.micrometer.common.KeyValue;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
import org.postgresql.Driver;
import org.slf4j.Logger;

/**
 * Compiles a source file in memory, with the source files that it uses. They see only their
 * libraries and the classes of {@link SharedClassLoader}, so another import fails now instead of at
 * the first message. Stateless.
 */
final class SourceCompiler {
  private static final List<String> OPTIONS =
      List.of("-proc:none", "-g", "-parameters", "-Xprefer:source");
  private static final int MAX_ERRORS = 5;

  /** The compiled code, and the classes of the named file, which are not initialized. */
  record Result(LoadedCode code, List<Class<?>> mainClasses) {}

  private record ClassFile(FileObject source, ByteArrayOutputStream bytes) {}

  private SourceCompiler() {}

  /**
   * Compiles a file.
   *
   * @throws ProgramException with the file and line of each error
   */
  static Result compile(Path file, List<JarSet> libraries) {
    SharedClassLoader shared = new SharedClassLoader(libraries);
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager workerJars =
            open(
                compiler,
                List.of(
                    jarOf(MessageHandler.class),
                    jarOf(Handle.class),
                    jarOf(Logger.class),
                    jarOf(MeterRegistry.class),
                    jarOf(KeyValue.class),
                    jarOf(Observation.class),
                    jarOf(Driver.class)));
        StandardJavaFileManager libraryJars =
            open(compiler, libraries.stream().flatMap(set -> set.jars().stream()).toList())) {
      SourceFile main = new SourceFile(file, packageOf(compiler, workerJars, file));
      // A complete file is compiled alone, so that an unrelated Message.java cannot break it.
      MemoryFiles files = new MemoryFiles(workerJars, shared);
      if (!run(compiler, files, main).isEmpty()) {
        files = new ProjectFiles(workerJars, shared, libraryJars, main);
        List<String> errors = run(compiler, files, main);
        if (!errors.isEmpty()) {
          throw new ProgramException(ErrorCategory.CONFIGURATION, String.join("\n", errors));
        }
      }
      CompiledClasses loader = new CompiledClasses(file, files.classes, libraries, shared);
      return new Result(
          new LoadedCode(file, loader, digest(files.classes.values(), libraries), Optional.empty()),
          loader.classesOf(main));
    } catch (LinkageError unusable) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "--handler " + file + ": " + HandlerCandidate.reason(unusable),
          unusable);
    } catch (IOException | URISyntaxException | ClassNotFoundException failure) {
      throw new IllegalStateException("cannot compile " + file, failure);
    }
  }

  private static StandardJavaFileManager open(JavaCompiler compiler, List<Path> classPath)
      throws IOException {
    StandardJavaFileManager files = compiler.getStandardFileManager(null, Locale.ROOT, UTF_8);
    files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
    files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
    return files;
  }

  private static Path jarOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private static String packageOf(JavaCompiler compiler, JavaFileManager files, Path file)
      throws IOException {
    JavacTask task =
        (JavacTask)
            compiler.getTask(
                null, files, _ -> {}, OPTIONS, null, List.of(new SourceFile(file, "")));
    CompilationUnitTree unit = task.parse().iterator().next();
    return Objects.toString(unit.getPackageName(), "");
  }

  /** Runs the compiler, and returns its first errors. */
  private static List<String> run(JavaCompiler compiler, MemoryFiles files, SourceFile main) {
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    compiler.getTask(null, files, diagnostics, OPTIONS, null, List.of(main)).call();
    return diagnostics.getDiagnostics().stream()
        .filter(found -> found.getKind() == Diagnostic.Kind.ERROR)
        .limit(MAX_ERRORS)
        .map(SourceCompiler::describe)
        .toList();
  }

  private static String describe(Diagnostic<? extends JavaFileObject> error) {
    String place =
        error.getLineNumber() == Diagnostic.NOPOS
            ? ""
            : error.getSource().getName() + ":" + error.getLineNumber() + ": ";
    return place + error.getMessage(Locale.ROOT).replaceAll("\\R", ", ").replaceAll(" +", " ");
  }

  /** Returns a digest of the sources, because their classes differ from one JDK to the next. */
  private static String digest(Collection<ClassFile> classes, List<JarSet> libraries)
      throws IOException {
    Set<String> parts = new TreeSet<>();
    for (ClassFile compiled : classes) {
      parts.add(compiled.source().getCharContent(false).toString());
    }
    libraries.forEach(jars -> parts.add(jars.digest()));
    return ShortDigest.of(List.copyOf(parts));
  }

  /** Shows the compiler the worker's shared classes, and keeps its output. */
  private static class MemoryFiles extends ForwardingJavaFileManager<JavaFileManager> {
    final Map<String, ClassFile> classes = new HashMap<>();
    private final SharedClassLoader shared;

    MemoryFiles(JavaFileManager workerJars, SharedClassLoader shared) {
      super(workerJars);
      this.shared = shared;
    }

    @Override
    public Iterable<JavaFileObject> list(
        JavaFileManager.Location location, String packageName, Set<Kind> kinds, boolean recurse)
        throws IOException {
      return location == StandardLocation.CLASS_PATH && !shared.isShared(packageName + ".")
          ? List.of()
          : super.list(location, packageName, kinds, recurse);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        JavaFileManager.Location location, String className, Kind kind, FileObject source) {
      ClassFile output = new ClassFile(source, new ByteArrayOutputStream());
      classes.put(className, output);
      return new SimpleJavaFileObject(URI.create("memory:/" + className + kind.extension), kind) {
        @Override
        public OutputStream openOutputStream() {
          return output.bytes();
        }
      };
    }
  }

  /** Also shows the compiler the libraries and the neighbours of a source file. */
  private static final class ProjectFiles extends MemoryFiles {
    private final JavaFileManager libraryJars;
    private final SourceFile main;

    ProjectFiles(
        JavaFileManager workerJars,
        SharedClassLoader shared,
        JavaFileManager libraryJars,
        SourceFile main) {
      super(workerJars, shared);
      this.libraryJars = libraryJars;
      this.main = main;
    }

    @Override
    public Iterable<JavaFileObject> list(
        JavaFileManager.Location location, String packageName, Set<Kind> kinds, boolean recurse)
        throws IOException {
      List<JavaFileObject> found = new ArrayList<>();
      super.list(location, packageName, kinds, recurse).forEach(found::add);
      if (location == StandardLocation.CLASS_PATH) {
        libraryJars.list(location, packageName, kinds, recurse).forEach(found::add);
      } else if (location == StandardLocation.SOURCE_PATH) {
        found.addAll(main.neighbours(packageName));
      }
      return found;
    }

    @Override
    public String inferBinaryName(JavaFileManager.Location location, JavaFileObject file) {
      return file instanceof SourceFile source
          ? source.className()
          : super.inferBinaryName(location, file);
    }
  }

  /** Loads a compiled class in preference to a library's, which may be an earlier build of it. */
  private static final class CompiledClasses extends URLClassLoader {
    private final Map<String, ClassFile> classes;

    CompiledClasses(
        Path file, Map<String, ClassFile> classes, List<JarSet> libraries, ClassLoader shared) {
      super(
          "handler in " + file,
          libraries.stream().flatMap(JarSet::urls).toArray(URL[]::new),
          shared);
      this.classes = Map.copyOf(classes);
    }

    List<Class<?>> classesOf(SourceFile source) throws ClassNotFoundException {
      List<Class<?>> found = new ArrayList<>();
      for (Map.Entry<String, ClassFile> compiled : classes.entrySet()) {
        if (compiled.getValue().source().equals(source)) {
          found.add(loadClass(compiled.getKey()));
        }
      }
      return found;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      ClassFile compiled = classes.get(name);
      return compiled == null
          ? super.findClass(name)
          : defineClass(name, compiled.bytes().toByteArray(), 0, compiled.bytes().size());
    }
  }
}
