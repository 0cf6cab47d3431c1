package dev.lanekeeper.program.database;

import dev.lanekeeper.common.jdbc.PlainStatements;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.ConstantInstruction;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;

/**
 * A private copy of PostgreSQL's driver that sends no time zone at login. The driver always sends
 * that of the JVM, and has no setting for it. The server then hides its own zone from everybody but
 * superusers. With this copy, a session has the zone that {@code psql} would get. Not thread-safe.
 */
final class ZonelessDriver extends ClassLoader {
  private static final String PACKAGE = "org.postgresql.";
  private static final String LOGIN_CLASS = PACKAGE + "core.v3.ConnectionFactoryImpl";

  /** Gives the JVM's zone to a parameter without an effect, which poolers accept too. */
  private static final CodeTransform RENAME_PARAMETER =
      (code, element) -> {
        if (element instanceof ConstantInstruction constant
            && constant.constantValue() instanceof String name
            && name.equals("TimeZone")) {
          code.ldc("application_name");
        } else {
          code.with(element);
        }
      };

  private ZonelessDriver() {
    super(org.postgresql.Driver.class.getClassLoader());
  }

  /** Logs in once, and returns the time zone that the server gives to the session. */
  static String serverTimeZone(String url, Properties properties) throws SQLException {
    try {
      Class<? extends Driver> copy =
          new ZonelessDriver().loadClass(PACKAGE + "Driver").asSubclass(Driver.class);
      Driver driver = copy.getConstructor().newInstance();
      try (Connection connection = driver.connect(url, properties)) {
        return PlainStatements.query(connection, "show timezone");
      } finally {
        copy.getMethod("deregister").invoke(null); // The class has registered itself.
      }
    } catch (ReflectiveOperationException failure) {
      throw new LinkageError("the bundled driver of PostgreSQL has changed", failure);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith(PACKAGE)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] code = name.equals(LOGIN_CLASS) ? withoutZone(in.readAllBytes()) : in.readAllBytes();
      return defineClass(name, code, 0, code.length);
    } catch (IOException unreadable) {
      throw new ClassNotFoundException(name, unreadable);
    }
  }

  private static byte[] withoutZone(byte[] code) {
    ClassFile files = ClassFile.of();
    return files.transformClass(
        files.parse(code),
        ClassTransform.transformingMethodBodies(
            method -> method.methodName().equalsString("getParametersForStartup"),
            RENAME_PARAMETER));
  }
}
