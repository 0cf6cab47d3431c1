package dev.lanekeeper.spring.autoconfigure;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import dev.lanekeeper.spring.autoconfigure.PayloadMapper.Version;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The application's classes that make up a payload, and the versions of Jackson whose annotations
 * or types they use. Not modified after construction.
 */
final class PayloadClasses {
  private final Set<Type> visited = new HashSet<>();
  private final Set<Class<?>> classes = new LinkedHashSet<>();
  private final Set<Version> versions = EnumSet.noneOf(Version.class);

  PayloadClasses(Type payload) {
    visit(payload);
  }

  Stream<Class<?>> stream() {
    return classes.stream();
  }

  Set<Version> versions() {
    return Set.copyOf(versions);
  }

  private void visit(@Nullable Type type) {
    if (type == null || !visited.add(type)) {
      return;
    }
    switch (type) {
      case Class<?> plain -> visitClass(plain);
      case ParameterizedType generic -> {
        visit(generic.getRawType());
        visitAll(generic.getActualTypeArguments());
      }
      case GenericArrayType array -> visit(array.getGenericComponentType());
      case WildcardType wildcard -> visitAll(wildcard.getUpperBounds());
      case TypeVariable<?> variable -> visitAll(variable.getBounds());
      default -> {}
    }
  }

  private void visitAll(Type @Nullable [] types) {
    Stream.ofNullable(types).flatMap(Stream::of).forEach(this::visit);
  }

  private void visitClass(Class<?> type) {
    if (type.isArray()) {
      visit(type.getComponentType());
      return;
    }
    if (recordVersion(type) || isOfTheJdk(type)) {
      return;
    }
    classes.add(type);
    visitAnnotations(type);
    visit(type.getGenericSuperclass());
    visitAll(type.getGenericInterfaces());
    visitAll(type.getPermittedSubclasses());
    for (Field field : type.getDeclaredFields()) {
      if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
        visitAnnotations(field);
        visit(field.getGenericType());
      }
    }
    Stream.of(type.getDeclaredConstructors()).forEach(this::visitExecutable);
    Stream.of(type.getDeclaredMethods()).forEach(this::visitExecutable);
  }

  private static boolean isOfTheJdk(Class<?> type) {
    return type.isPrimitive() || type.getName().matches("(javax?|jdk|sun)\\..*");
  }

  private void visitExecutable(Executable executable) {
    visitAnnotations(executable);
    Stream.of(executable.getParameters()).forEach(this::visitAnnotations);
  }

  private void visitAnnotations(AnnotatedElement element) {
    for (Annotation annotation : element.getDeclaredAnnotations()) {
      if (annotation instanceof JsonSubTypes subtypes) {
        Stream.of(subtypes.value()).map(JsonSubTypes.Type::value).forEach(this::visit);
      } else if (!recordVersion(annotation.annotationType())
          && visited.add(annotation.annotationType())) {
        // An annotation of the application may bundle those of Jackson.
        visitAnnotations(annotation.annotationType());
      }
    }
  }

  /** Records the version of Jackson to which a class belongs, and returns whether there is one. */
  private boolean recordVersion(Class<?> type) {
    for (Version version : Version.values()) {
      if (version.owns(type)) {
        versions.add(version);
        return true;
      }
    }
    return false;
  }
}
