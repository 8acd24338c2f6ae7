package io.replistore.spring.internal.config.binding;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.ResolvableType;

/**
 * Checks each value against the declared type and constraints of its property, for a properties
 * class that {@linkplain LifeCycles must not be instantiated}. A missing value passes, because only
 * an instance has the defaults.
 *
 * @param advice applies the application's advisors
 */
record DeclarationCheck(
    Binder binder,
    Iterable<ConfigurationPropertySource> sources,
    ConfigurationProperties options,
    UnaryOperator<BindHandler> advice) {
  interface Constraints {
    Constraints NONE = (type, property, value) -> {};

    /** Throws if {@code value} violates a constraint of that property. */
    void check(Class<?> type, String property, Object value);
  }

  void check(ConfigurationPropertyName parent, Class<?> type, Constraints constraints) {
    if (namesBelow(parent, source -> true).findAny().isEmpty()) {
      return; // also ends the recursion in a cycle of types
    }
    List<DeclaredProperty> properties = DeclaredProperty.of(type);
    for (DeclaredProperty property : properties) {
      ResolvableType target = property.target().getType();
      if ((property.isAssigned() || isAggregate(target.toClass()))
          && !LifeCycles.needsCleanup(target)) {
        bind(
            property.below(parent),
            property.target(),
            value -> constraints.check(type, property.name(), value));
      }
      if (!isAggregate(target.toClass())) {
        check(
            property.below(parent),
            target.toClass(),
            cascades(property) ? constraints : Constraints.NONE);
      }
    }
    if (!options.ignoreUnknownFields() && !properties.isEmpty()) {
      rejectUnknown(parent, properties.stream().map(one -> one.below(parent)).toList());
    }
  }

  private static boolean isAggregate(Class<?> type) {
    return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
  }

  private static boolean cascades(DeclaredProperty property) {
    return Stream.of(property.target().getAnnotations())
        .anyMatch(one -> one.annotationType().getName().equals("jakarta.validation.Valid"));
  }

  /** Validates within the binding, whose exception then names the property. */
  private void bind(
      ConfigurationPropertyName property, Bindable<?> type, Consumer<Object> validation) {
    BindHandler handler =
        new BindHandler() {
          @Override
          public Object onSuccess(
              ConfigurationPropertyName name,
              Bindable<?> target,
              BindContext context,
              Object result) {
            if (context.getDepth() == 0) {
              validation.accept(result);
            }
            return result;
          }
        };
    var _ =
        binder.bind(
            property,
            type,
            advice.apply(
                options.ignoreInvalidFields() ? new IgnoreErrorsBindHandler(handler) : handler));
  }

  private void rejectUnknown(
      ConfigurationPropertyName parent, List<ConfigurationPropertyName> known) {
    List<ConfigurationPropertyName> unknown =
        namesBelow(parent, new UnboundElementsSourceFilter()::apply)
            .filter(
                name -> known.stream().noneMatch(one -> one.equals(name) || one.isAncestorOf(name)))
            .toList();
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          unknown + " are unknown, and ignoreUnknownFields is false; delete these keys");
    }
  }

  private Stream<ConfigurationPropertyName> namesBelow(
      ConfigurationPropertyName parent, Predicate<ConfigurationPropertySource> filter) {
    return StreamSupport.stream(sources.spliterator(), false)
        .filter(filter)
        .flatMap(one ->
            one instanceof IterableConfigurationPropertySource names
                ? names.stream()
                : Stream.empty())
        .filter(parent::isAncestorOf);
  }
}
