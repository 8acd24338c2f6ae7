package io.replistore.junit5;

import io.replistore.core.testing.TestStore;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Determines whether a test uses the manual clock or a {@link TestStore}. That must be known when
 * its store is created, which may be before those parameters are resolved.
 */
final class Requests {
  private Requests() {}

  /** Whether the test, its constructors or its lifecycle methods have a clock parameter. */
  static boolean hasClock(ExtensionContext context) {
    return takes(ManualTicker.class, ofTest(context));
  }

  /** Like {@link #hasClock}. For the store of a whole class, all tests that share it count. */
  static boolean hasTestStore(ExtensionContext context) {
    Stream<Executable> sharing =
        context.getTestMethod().isPresent()
            ? Stream.empty()
            : context.getTestClass().stream().flatMap(Requests::within);
    return takes(TestStore.class, Stream.concat(ofTest(context), sharing));
  }

  private static boolean takes(Class<?> type, Stream<Executable> code) {
    return code.anyMatch(each -> Arrays.asList(each.getParameterTypes()).contains(type));
  }

  private static Stream<Executable> ofTest(ExtensionContext context) {
    Stream<Executable> around = context.getTestClass().stream().flatMap(Requests::around);
    return Stream.concat(context.getTestMethod().stream(), around);
  }

  private static Stream<Executable> around(Class<?> testClass) {
    // An instance of a nested class needs an instance of the enclosing class.
    return Stream.<Class<?>>iterate(testClass, Objects::nonNull, Class::getEnclosingClass)
        .flatMap(outer -> constructorsAnd(Requests::isLifecycle, outer));
  }

  private static Stream<Executable> within(Class<?> testClass) {
    Stream<Class<?>> nested =
        ReflectionSupport.streamNestedClasses(
            testClass, type -> AnnotationSupport.isAnnotated(type, Nested.class));
    return Stream.concat(
        constructorsAnd(
            method -> isLifecycle(method) || AnnotationSupport.isAnnotated(method, Testable.class),
            testClass),
        nested.flatMap(Requests::within));
  }

  private static Stream<Executable> constructorsAnd(Predicate<Method> wanted, Class<?> type) {
    return Stream.concat(
        Arrays.stream(type.getDeclaredConstructors()), methodsOf(type).filter(wanted));
  }

  private static Stream<Method> methodsOf(Class<?> type) {
    Stream<Class<?>> supertypes =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()));
    return Stream.concat(
        Arrays.stream(type.getDeclaredMethods()), supertypes.flatMap(Requests::methodsOf));
  }

  private static boolean isLifecycle(Method method) {
    return method.isAnnotationPresent(BeforeEach.class)
        || method.isAnnotationPresent(AfterEach.class)
        || method.isAnnotationPresent(BeforeAll.class)
        || method.isAnnotationPresent(AfterAll.class);
  }
}
