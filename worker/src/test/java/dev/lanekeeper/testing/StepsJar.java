package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.example.steps.StepsHandler;
import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.jdbi.v3.core.Jdbi;

/** The jar of {@link StepsHandler}, and the tables and procedures of its application. */
public final class StepsJar {
  /** A statement that violates a primary key. */
  public static final String DUPLICATE = "insert into seen (id) values (1)";

  public static final String CREATE_DONE =
      "create table done (number serial, message_group varchar(99), id varchar(99), part int)";

  private static final List<String> TABLES =
      List.of(CREATE_DONE, "create table seen (id int primary key)", DUPLICATE);

  private static final List<String> PROCEDURES =
      List.of(
          "create procedure rolls_back() rollback",
          "create procedure commits() begin start transaction; commit; end",
          "create procedure starts_and_fails() begin start transaction; " + DUPLICATE + "; end");

  private StepsJar() {}

  public static Path build(Path folder) throws IOException {
    return build(folder, StepsHandler.class);
  }

  /** Builds the jar of another handler that consists of one class and its nested classes. */
  public static Path build(Path folder, Class<? extends HandlerProvider> provider)
      throws IOException {
    String name = provider.getName();

    Path jar = folder.resolve(provider.getSimpleName() + ".jar");
    try (JarOutputStream entries = new JarOutputStream(Files.newOutputStream(jar))) {
      for (Class<?> member : provider.getNestMembers()) {
        String classFile = member.getName().replace('.', '/') + ".class";
        entries.putNextEntry(new JarEntry(classFile));
        try (InputStream content = requireNonNull(provider.getResourceAsStream("/" + classFile))) {
          content.transferTo(entries);
        }
      }
      entries.putNextEntry(new JarEntry("META-INF/services/" + HandlerProvider.class.getName()));
      entries.write(name.getBytes(UTF_8));
    }
    return jar;
  }

  public static void createTables(DatabaseProduct product, Jdbi application) {
    application.useHandle(handle -> {
      TABLES.forEach(handle::execute);
      if (product == DatabaseProduct.MARIADB) {
        PROCEDURES.forEach(handle::execute);
      } else if (product == DatabaseProduct.POSTGRESQL) {
        handle.execute("create procedure rolls_back() language plpgsql as 'begin rollback; end'");
        handle.execute("create procedure commits() language plpgsql as 'begin commit; end'");
      }
    });
  }
}
