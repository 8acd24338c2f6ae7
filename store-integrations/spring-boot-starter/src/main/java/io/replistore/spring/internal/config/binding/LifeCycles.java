package io.replistore.spring.internal.config.binding;

import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.context.Lifecycle;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the classes that a check must not instantiate. A temporary instance would leak unless it is
 * destroyed, and destroying it can release what the real bean uses.
 */
public final class LifeCycles {
  private LifeCycles() {}

  public static boolean needsCleanup(Class<?> type, AbstractBeanDefinition definition) {
    String method = definition.getDestroyMethodName();
    boolean isDeclared =
        AbstractBeanDefinition.INFER_METHOD.equals(method)
            ? ClassUtils.hasMethod(type, "close") || ClassUtils.hasMethod(type, "shutdown")
            : method != null && !method.isEmpty();
    return isDeclared || needsCleanup(ResolvableType.forClass(type));
  }

  /** Includes the types of nested properties and of elements, which a binder instantiates too. */
  public static boolean needsCleanup(ResolvableType type) {
    try {
      return needsCleanup(type, new HashSet<>());
    } catch (LinkageError | TypeNotPresentException | IllegalStateException e) {
      return false; // A nested type needs an absent library, so a binder cannot create it either.
    }
  }

  private static boolean needsCleanup(ResolvableType type, Set<Type> seen) {
    if (type.resolve() == null
        || SetterTypes.isSimple(type.toClass())
        || !seen.add(type.getType())) {
      return false;
    }
    // A binder cannot create an interface, such as that of an injected bean.
    Stream<ResolvableType> parts =
        Stream.concat(Stream.of(type.getComponentType()), Stream.of(type.getGenerics()));
    return parts.anyMatch(part -> needsCleanup(part, seen))
        || (!type.toClass().isInterface()
            && (hasDestroyMethod(type.toClass())
                || DeclaredProperty.of(type.toClass()).stream()
                    .anyMatch(one -> needsCleanup(one.target().getType(), seen))));
  }

  private static boolean hasDestroyMethod(Class<?> type) {
    return Stream.of(AutoCloseable.class, DisposableBean.class, Lifecycle.class)
            .anyMatch(one -> one.isAssignableFrom(type))
        || Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
            .map(MergedAnnotations::from)
            .anyMatch(one ->
                one.isPresent("jakarta.annotation.PreDestroy")
                    || one.isPresent("javax.annotation.PreDestroy"));
  }
}
