package io.replistore.junit5;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/** Access to the application context of a Spring test. Loads without Spring on the class path. */
final class SpringContext {
  private static final String EXTENSION =
      "org.springframework.test.context.junit.jupiter.SpringExtension";

  private SpringContext() {}

  /** The only or primary bean of this type; empty if there is none, or this is no Spring test. */
  static <T> Optional<T> bean(ExtensionContext context, Class<T> type) {
    return isSpringTest(context) ? Calls.bean(context, type) : Optional.empty();
  }

  /** Whether Spring injects {@code parameter}; JUnit fails if two extensions offer to. */
  static boolean resolves(ParameterContext parameter, ExtensionContext context) {
    return isSpringTest(context) && Calls.resolves(parameter, context);
  }

  /** Also true for a nested class, which inherits the extensions of the enclosing one. */
  private static boolean isSpringTest(ExtensionContext context) {
    return context.getTestClass().filter(SpringContext::hasExtension).isPresent()
        || context.getParent().filter(SpringContext::isSpringTest).isPresent();
  }

  private static boolean hasExtension(Class<?> testClass) {
    return AnnotationSupport.findRepeatableAnnotations(testClass, ExtendWith.class).stream()
        .flatMap(annotation -> Stream.of(annotation.value()))
        .anyMatch(extension -> extension.getName().equals(EXTENSION));
  }

  private static final class Calls {
    static <T> Optional<T> bean(ExtensionContext context, Class<T> type) {
      return Optional.ofNullable(
          SpringExtension.getApplicationContext(context).getBeanProvider(type).getIfAvailable());
    }

    static boolean resolves(ParameterContext parameter, ExtensionContext context) {
      return new SpringExtension().supportsParameter(parameter, context);
    }
  }
}
