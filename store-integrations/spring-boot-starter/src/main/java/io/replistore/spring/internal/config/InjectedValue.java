package io.replistore.spring.internal.config;

import io.replistore.spring.internal.config.binding.BoundValues;
import io.replistore.spring.internal.config.binding.SetterTypes;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.TypeConverter;
import org.springframework.beans.TypeMismatchException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.MethodParameter;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.util.ReflectionUtils;

/**
 * A field or parameter that is annotated with {@link Value}.
 *
 * @param owner the class that declares it
 */
record InjectedValue(Class<?> owner, String expression, TypeDescriptor target) {
  /** Those of a bean of {@code type}, which {@code factory} or else a constructor creates. */
  static List<InjectedValue> of(Class<?> type, @Nullable Method factory) {
    List<InjectedValue> found = new ArrayList<>();
    try {
      ReflectionUtils.doWithFields(type, field -> add(found, field));
      ReflectionUtils.doWithMethods(
          type,
          setter -> found.addAll(of(setter)),
          method -> method.getParameterCount() == 1 && method.isAnnotationPresent(Value.class));
      Executable[] constructors = type.getDeclaredConstructors();
      if (factory != null || constructors.length == 1) {
        found.addAll(of(factory != null ? factory : constructors[0]));
      }
    } catch (IllegalStateException | LinkageError e) {
      // The class refers to an optional dependency that is absent.
    }
    return found;
  }

  private static List<InjectedValue> of(Executable executable) {
    List<InjectedValue> found = new ArrayList<>();
    for (int i = 0; i < executable.getParameterCount(); i++) {
      MethodParameter parameter = MethodParameter.forExecutable(executable, i);
      Value own = parameter.getParameterAnnotation(Value.class);
      Value value = own != null ? own : executable.getAnnotation(Value.class);
      add(found, executable.getDeclaringClass(), value, new TypeDescriptor(parameter));
    }
    return found;
  }

  private static void add(List<InjectedValue> found, Field field) {
    add(
        found,
        field.getDeclaringClass(),
        field.getAnnotation(Value.class),
        new TypeDescriptor(field));
  }

  private static void add(
      List<InjectedValue> found, Class<?> owner, @Nullable Value value, TypeDescriptor target) {
    if (value != null && value.value().contains("${")) {
      found.add(new InjectedValue(owner, value.value(), target));
    }
  }

  /** Why it cannot be injected; empty if it can. Evaluates no SpEL and opens no resource. */
  List<String> problems(BoundValues values, TypeConverter converter) {
    String subject = "@Value(\"" + expression + "\") in " + owner.getName();
    Class<?> type = target.getType();
    try {
      String text = values.resolveRequired(expression);
      if (!text.contains("#{") && SetterTypes.isSimple(type)) {
        converter.convertIfNecessary(text, type, target);
      }
      return List.of();
    } catch (TypeMismatchException e) {
      return List.of(subject + ": cannot convert the value to " + type.getSimpleName());
    } catch (IllegalArgumentException e) {
      return List.of(subject + ": a placeholder has no value, or refers to itself");
    }
  }
}
