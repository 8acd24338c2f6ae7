package io.replistore.spring.internal.config;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/** The properties that a bean receives when it is created, as far as its annotations show. */
final class ConfiguredBean {
  private final String name;
  private final Class<?> type;
  private final RootBeanDefinition definition;
  private final @Nullable ConfigurationPropertyName prefix;

  /** Found on first use, because most starts do not need them. */
  private final Supplier<List<String>> texts = SingletonSupplier.of(this::findTexts);

  ConfiguredBean(
      String name,
      Class<?> type,
      RootBeanDefinition definition,
      @Nullable ConfigurationProperties bound) {
    this.name = name;
    this.type = type;
    this.definition = definition;
    this.prefix = bound == null ? null : StoredInputs.relaxed(bound.prefix());
  }

  private List<String> findTexts() {
    Method factory = definition.getResolvedFactoryMethod();
    List<String> found = new ArrayList<>();
    InjectedValue.of(type, factory).forEach(value -> found.add(value.expression()));
    try {
      Stream.<AnnotatedElement>concat(
              Stream.of(type), Stream.of(ReflectionUtils.getAllDeclaredMethods(type)))
          .flatMap(element -> Stream.of(element.getAnnotations()))
          .map(Annotation::toString)
          .filter(text -> text.contains("${"))
          .forEach(found::add);
    } catch (IllegalStateException | LinkageError e) {
      // The class refers to an optional dependency that is absent.
    }
    return found;
  }

  String name() {
    return name;
  }

  Class<?> type() {
    return type;
  }

  boolean isBoundBySetters() {
    return prefix != null
        && definition.getAttribute(BindMethod.class.getName()) != BindMethod.VALUE_OBJECT;
  }

  boolean isBoundTo(String property) {
    return prefix != null && prefix.isAncestorOf(StoredInputs.relaxed(property));
  }

  /** Whether {@code other} is a properties class that it is created from, or has a field for. */
  boolean takes(ConfiguredBean other) {
    Method factory = definition.getResolvedFactoryMethod();
    try {
      Executable[] creators =
          factory != null ? new Method[] {factory} : type.getDeclaredConstructors();
      return other.prefix != null
          && (Stream.of(creators)
                  .anyMatch(one -> List.of(one.getParameterTypes()).contains(other.type))
              || ReflectionUtils.findField(type, null, other.type) != null);
    } catch (IllegalStateException | LinkageError e) {
      return false; // The class refers to an optional dependency that is absent.
    }
  }

  /** Whether {@code frame} is in its factory method, or in a lambda of that method. */
  boolean isCreatedBy(StackTraceElement frame) {
    Method factory = definition.getResolvedFactoryMethod();
    return factory != null
        && factory.getDeclaringClass().getName().equals(frame.getClassName())
        && ("$" + frame.getMethodName() + "$").contains("$" + factory.getName() + "$");
  }

  /**
   * Tests whether it receives a property, directly or through the placeholders of {@code inputs}.
   */
  Predicate<String> uses(StoredInputs inputs) {
    List<ConfigurationPropertyName> referenced = referenced(inputs);
    return property ->
        isBoundTo(property)
            || (!referenced.isEmpty() && referenced.contains(StoredInputs.relaxed(property)));
  }

  /** The names of the properties that it receives. */
  Stream<String> properties(StoredInputs inputs) {
    return Stream.concat(
            referenced(inputs).stream(),
            prefix == null ? Stream.empty() : inputs.namesBelow(prefix))
        .map(ConfigurationPropertyName::toString);
  }

  private List<ConfigurationPropertyName> referenced(StoredInputs inputs) {
    List<String> all = new ArrayList<>(texts.get());
    if (prefix != null) {
      all.addAll(inputs.textsWithPlaceholders(prefix.toString()));
    }
    return inputs.referencedFrom(all);
  }
}
