package io.replistore.spring.internal.config;

import io.replistore.spring.internal.config.Declaration.Origin;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/** The properties that a bean receives when it is created, as far as its annotations show. */
final class ConfiguredBean {
  private static final Pattern SHARED_TYPE = Pattern.compile("(java|org\\.springframework)\\..*");

  private static final Pattern SHARED_PREFIX =
      Pattern.compile("(spring|management|replistore)(\\..*)?");

  /** A placeholder without nested ones, with its name and its default. */
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]+)(?::([^{}]*))?}");

  private final String name;
  private final Class<?> type;
  private final RootBeanDefinition definition;
  private final @Nullable ConfigurationPropertyName prefix;
  private final boolean ignoresInvalid;

  /** Found on first use, because most starts do not need them. */
  private final Supplier<List<String>> texts =
      SingletonSupplier.of(() -> findTexts(annotation -> true));

  ConfiguredBean(
      String name,
      Class<?> type,
      RootBeanDefinition definition,
      @Nullable ConfigurationProperties bound) {
    this.name = name;
    this.type = type;
    this.definition = definition;
    this.prefix = bound == null ? null : StoredInputs.relaxed(bound.prefix());
    this.ignoresInvalid = bound != null && bound.ignoreInvalidFields();
  }

  private List<String> findTexts(Predicate<Annotation> isIncluded) {
    Method factory = definition.getResolvedFactoryMethod();
    List<String> found = new ArrayList<>();
    InjectedValue.of(type, factory).forEach(value -> found.add(value.expression()));
    try {
      Stream.<AnnotatedElement>concat(
              Stream.of(type), Stream.of(ReflectionUtils.getAllDeclaredMethods(type)))
          .flatMap(element -> Stream.of(element.getAnnotations()))
          .filter(isIncluded)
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
    return prefix != null && isBoundTo(StoredInputs.relaxed(property));
  }

  boolean isBoundTo(ConfigurationPropertyName property) {
    return prefix != null && prefix.isAncestorOf(property);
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

  static boolean isSharedType(Class<?> type) {
    return SHARED_TYPE.matcher(type.getName()).matches();
  }

  /** Whether the application has written it, as opposed to Spring or this starter. */
  private boolean isOwn() {
    Method factory = definition.getResolvedFactoryMethod();
    return !isSharedType(factory == null ? type : factory.getDeclaringClass())
        && (prefix == null || !SHARED_PREFIX.matcher(prefix.toString()).matches());
  }

  /** Adds the properties that it receives. Creates no bean. */
  void declare(Declarations all, StoredInputs inputs, SingletonBeanRegistry singletons) {
    Origin origin = new Origin(isOwn(), false);
    if (prefix != null) {
      Optional<Object> instance =
          Optional.of(name)
              .filter(singletons::containsSingleton)
              .map(singletons::getSingleton)
              .filter(type::isInstance);
      all.addClass(prefix, type, isBoundBySetters(), instance, new Origin(isOwn(), ignoresInvalid));
    }
    Map<String, ResolvableType> types = new HashMap<>();
    Map<String, String> defaults = new HashMap<>();
    for (InjectedValue value : InjectedValue.of(type, definition.getResolvedFactoryMethod())) {
      Matcher whole = PLACEHOLDER.matcher(value.expression());
      if (whole.matches()) {
        types.putIfAbsent(whole.group(1), value.target().getResolvableType());
      }
    }
    String written = String.join("\n", texts.get());
    PLACEHOLDER
        .matcher(written)
        .results()
        .filter(one -> one.group(2) != null)
        .forEach(one -> defaults.putIfAbsent(one.group(1), one.group(2)));
    for (String property : inputs.placeholdersIn(allTexts(texts.get(), inputs))) {
      // Spring also looks up a whole placeholder with its default.
      if (!property.contains(":")) {
        all.add(
            new Declaration(
                property,
                types.getOrDefault(property, ResolvableType.forClass(String.class)),
                Optional.ofNullable(defaults.get(property)),
                Optional.empty(),
                null,
                written.contains("${" + property) ? origin : origin.unlisted()));
      }
    }
  }

  /**
   * Tests whether it receives a property, directly or through the placeholders of {@code inputs}.
   */
  Predicate<String> uses(StoredInputs inputs) {
    return uses(referenced(inputs));
  }

  /**
   * As {@link #uses(StoredInputs)}, without its conditions, which are evaluated before it exists.
   */
  Predicate<String> usesOnceCreated(StoredInputs inputs) {
    List<String> own =
        texts.get().isEmpty()
            ? List.of()
            : findTexts(one -> !one.annotationType().isAnnotationPresent(Conditional.class));
    return uses(inputs.referencedFrom(allTexts(own, inputs)));
  }

  private Predicate<String> uses(List<ConfigurationPropertyName> referenced) {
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
    return inputs.referencedFrom(allTexts(texts.get(), inputs));
  }

  private List<String> allTexts(List<String> own, StoredInputs inputs) {
    List<String> all = new ArrayList<>(own);
    if (prefix != null) {
      all.addAll(inputs.textsWithPlaceholders(prefix.toString()));
    }
    return all;
  }
}
