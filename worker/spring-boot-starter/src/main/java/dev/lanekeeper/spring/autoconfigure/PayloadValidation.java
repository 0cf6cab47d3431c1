package dev.lanekeeper.spring.autoconfigure;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.util.ClassUtils;
import org.springframework.validation.method.MethodValidationException;

/**
 * Recognizes failures of Bean Validation that concern the payload, and so repeat with every
 * attempt. Other objects, such as entities, may depend on the database. Stateless.
 */
final class PayloadValidation {
  private static final boolean IS_PRESENT =
      ClassUtils.isPresent(
          "jakarta.validation.ConstraintViolationException",
          PayloadValidation.class.getClassLoader());

  private PayloadValidation() {}

  /** Returns whether a handler method has failed because its payload violates a constraint. */
  static boolean rejects(Throwable failure, Method handler, Object payload) {
    if (failure instanceof MethodValidationException invalid) {
      return !invalid.isForReturnValue()
          && invalid.getMethod().getName().equals(handler.getName())
          && invalid.getMethod().getDeclaringClass().isAssignableFrom(handler.getDeclaringClass());
    }
    return IS_PRESENT && Jakarta.rejects(failure, payload);
  }

  /** Is loaded only if Bean Validation is on the class path. */
  @SuppressWarnings("ReferenceEquality") // An equal object is not the payload.
  private static final class Jakarta {
    static boolean rejects(Throwable failure, Object payload) {
      return failure instanceof ConstraintViolationException invalid
          && invalid.getConstraintViolations() != null
          && invalid.getConstraintViolations().stream()
              .flatMap(Jakarta::validatedObjects)
              .anyMatch(validated -> validated == payload || isIn(payload, validated));
    }

    private static boolean isIn(Object payloads, Object validated) {
      return payloads instanceof List<?> list && list.stream().anyMatch(it -> it == validated);
    }

    private static Stream<Object> validatedObjects(ConstraintViolation<?> violation) {
      return Stream.concat(
          Stream.ofNullable(violation.getRootBean()),
          Stream.ofNullable(violation.getExecutableParameters()).flatMap(Stream::of));
    }
  }
}
