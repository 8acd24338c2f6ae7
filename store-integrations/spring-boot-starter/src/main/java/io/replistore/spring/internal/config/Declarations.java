package io.replistore.spring.internal.config;

import io.replistore.spring.internal.config.Declaration.Origin;
import io.replistore.spring.internal.config.binding.DeclaredProperty;
import io.replistore.spring.internal.config.binding.PropertyBinding;
import io.replistore.spring.internal.config.binding.SetterTypes;
import io.replistore.spring.internal.config.binding.StoredProperties;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Collects the properties of classes, without binding or instantiating them. The elements of lists
 * and maps are those that are stored. Not thread-safe.
 */
final class Declarations {
  private static final int DECLARATIONS_MAX = 20_000;

  private final Set<ConfigurationPropertyName> stored = new HashSet<>();

  /** For each ancestor of a stored property, its children that lead to one. */
  private final Map<ConfigurationPropertyName, Set<ConfigurationPropertyName>> children =
      new HashMap<>();

  private final List<Declaration> found = new ArrayList<>();

  /** The classes that contain the current property, to end a cycle. */
  private final List<Class<?>> path = new ArrayList<>();

  private final Set<ConfigurationPropertyName> skipped = new HashSet<>();
  private final PropertyBinding binding;
  private final Predicate<String> isSetOutside;

  /** {@code isSetOutside} tests whether a source other than the store has a property. */
  Declarations(
      StoredProperties properties, PropertyBinding binding, Predicate<String> isSetOutside) {
    this.binding = binding;
    this.isSetOutside = isSetOutside;
    for (String property : properties.asMap().keySet()) {
      ConfigurationPropertyName name = StoredInputs.relaxed(property);
      stored.add(name);
      for (; !name.isEmpty(); name = name.getParent()) {
        children.computeIfAbsent(name.getParent(), _ -> new LinkedHashSet<>()).add(name);
      }
    }
  }

  List<Declaration> all() {
    return found;
  }

  /** Whether the binder looks up that text, but then binds the properties below it instead. */
  boolean isSkipped(String property) {
    return skipped.contains(StoredInputs.relaxed(property));
  }

  void add(Declaration declaration) {
    found.add(declaration);
  }

  /**
   * Adds the properties of a class.
   *
   * @param instance the one that the application uses, if it exists
   */
  void addClass(
      ConfigurationPropertyName prefix,
      Class<?> type,
      boolean isBoundBySetters,
      Optional<Object> instance,
      Origin origin) {
    addClass(prefix, type, isBoundBySetters, instance, null, origin);
  }

  private void addClass(
      ConfigurationPropertyName parent,
      Class<?> type,
      boolean isBoundBySetters,
      Optional<Object> instance,
      @Nullable ConfigurationPropertyName list,
      Origin origin) {
    if (!children.containsKey(parent) && (!origin.isListed() || path.contains(type))) {
      return;
    }
    path.add(type);
    try {
      for (DeclaredProperty property :
          isBoundBySetters ? DeclaredProperty.ofAccessors(type) : DeclaredProperty.of(type)) {
        Optional<Object> value = instance.flatMap(owner -> field(owner, property));
        ResolvableType target = property.target().getType();
        Declaration declaration =
            new Declaration(
                property.below(parent).toString(),
                target,
                annotated(property),
                value.flatMap(ShownText::ofField),
                list,
                origin);
        if (property.isAssigned() || !SetterTypes.isSimple(target.toClass())) {
          addProperty(property.below(parent), declaration, property.isAssigned(), value);
        }
      }
    } catch (LinkageError | TypeNotPresentException | IllegalStateException e) {
      // The class refers to an optional dependency that is absent.
    } finally {
      path.removeLast();
    }
  }

  private void addProperty(
      ConfigurationPropertyName name,
      Declaration declaration,
      boolean isAssigned,
      Optional<Object> instance) {
    if (found.size() >= DECLARATIONS_MAX) {
      return;
    }
    Class<?> type = declaration.type().toClass();
    boolean hasParts = children.containsKey(name);
    if (Map.class.isAssignableFrom(type)) {
      if (hasParts) {
        skipped.add(name);
        addElements(
            name, declaration.type().asMap().getGeneric(1), declaration.list(), declaration);
      } else if (!stored.contains(name)) { // One text is not converted to a map.
        found.add(declaration);
      }
    } else if (type.isArray() || Collection.class.isAssignableFrom(type)) {
      addList(name, declaration);
    } else if (DeclaredProperty.of(type).isEmpty()) {
      if (isAssigned) {
        found.add(declaration);
      }
    } else if (isAssigned
        && (stored.contains(name)
            || (isShared(type) && !hasParts)
            || isSetOutside.test(name.toString()))
        && binding.convertsText(declaration.type())) {
      found.add(declaration); // A converter creates it, and nested properties are not bound.
    } else {
      skipped.add(name);
      Origin origin = isShared(type) ? declaration.origin().unlisted() : declaration.origin();
      addClass(name, type, false, instance, declaration.list(), origin);
    }
  }

  private static boolean isShared(Class<?> type) {
    return type.isInterface() || ConfiguredBean.isSharedType(type);
  }

  private void addList(ConfigurationPropertyName name, Declaration whole) {
    ConfigurationPropertyName list = whole.list() == null ? name : whole.list();
    if (stored.contains(name) || !children.containsKey(name)) {
      found.add(
          new Declaration(
              whole.name(),
              whole.type(),
              whole.defaultValue(),
              whole.field(),
              list,
              whole.origin()));
    } else {
      ResolvableType type = whole.type();
      addElements(
          name,
          type.isArray() ? type.getComponentType() : type.asCollection().getGeneric(),
          list,
          whole);
    }
  }

  private void addElements(
      ConfigurationPropertyName parent,
      ResolvableType type,
      @Nullable ConfigurationPropertyName list,
      Declaration whole) {
    boolean isMap = Map.class.isAssignableFrom(whole.type().toClass());
    // The key of a plain value may have dots.
    boolean isFlat =
        isMap && (type.toClass() == Object.class || SetterTypes.isSimple(type.toClass()));
    for (ConfigurationPropertyName name : children.getOrDefault(parent, Set.of())) {
      Declaration element =
          new Declaration(
              name.toString(), type, Optional.empty(), Optional.empty(), list, whole.origin());
      if (isFlat) {
        if (stored.contains(name)) {
          found.add(element);
        }
        addElements(name, type, list, whole);
      } else if (isMap
          || name.getLastElement(ConfigurationPropertyName.Form.UNIFORM).matches("\\d+")) {
        addProperty(name, element, true, Optional.empty());
      }
    }
  }

  private static Optional<String> annotated(DeclaredProperty property) {
    return Optional.ofNullable(property.target().getAnnotation(DefaultValue.class))
        .filter(annotation -> annotation.value().length > 0)
        .map(annotation -> String.join(",", annotation.value()));
  }

  /** Reads the field, because a getter may do more than return it. */
  private static Optional<Object> field(Object bean, DeclaredProperty property) {
    Object owner = bean;
    while (AopUtils.isAopProxy(owner)) { // The fields of a proxy are never set.
      owner = AopProxyUtils.getSingletonTarget(owner);
      if (owner == null) {
        return Optional.empty();
      }
    }
    Field field = ReflectionUtils.findField(owner.getClass(), property.name());
    return field != null && field.trySetAccessible()
        ? Optional.ofNullable(ReflectionUtils.getField(field, owner))
            .filter(one -> ClassUtils.isAssignableValue(property.target().getType().toClass(), one))
        : Optional.empty();
  }
}
