package io.replistore.junit5;

import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Determines whether a test uses the manual clock. That must be known when its store is created,
 * which may be before the clock parameter is resolved.
 */
final class ClockRequests {
  private ClockRequests() {}

  /** Whether the test, its constructors or its lifecycle methods have a clock parameter. */
  static boolean isAny(ExtensionContext context) {
    Stream<Executable> around = context.getTestClass().stream().flatMap(ClockRequests::around);
    return Stream.concat(context.getTestMethod().stream(), around)
        .anyMatch(code -> Arrays.asList(code.getParameterTypes()).contains(ManualTicker.class));
  }

  private static Stream<Executable> around(Class<?> testClass) {
    Stream<Executable> found = Stream.empty();
    // An instance of a nested class needs an instance of the enclosing class.
    for (Class<?> outer = testClass; outer != null; outer = outer.getEnclosingClass()) {
      found = Stream.concat(found, Arrays.stream(outer.getDeclaredConstructors()));
      for (@Nullable Class<?> type = outer; type != null; type = type.getSuperclass()) {
        Stream<Method> methods = Arrays.stream(type.getDeclaredMethods());
        found = Stream.concat(found, methods.filter(ClockRequests::isLifecycle));
      }
    }
    return found;
  }

  private static boolean isLifecycle(Method method) {
    return method.isAnnotationPresent(BeforeEach.class)
        || method.isAnnotationPresent(AfterEach.class)
        || method.isAnnotationPresent(BeforeAll.class)
        || method.isAnnotationPresent(AfterAll.class);
  }
}
