package io.replistore.spring.internal.properties;

import io.replistore.spring.internal.properties.ReplistoreProperties.Mode;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.unit.DataSize;

/**
 * A row of {@link Options}.
 *
 * @param property the full name of a property, or of a section
 * @param setter the builder method; a name, because the builder's module may be absent. Empty for a
 *     property of the starter itself
 * @param modes where the property has an effect
 * @param value the setter's argument; null leaves the builder unchanged
 * @param errorNames the options that the library's errors name if this property is invalid
 * @param isLenient whether the start continues if it is set on a client, or misspelt or invalid in
 *     an environment variable
 */
record Option(
    String property,
    String setter,
    Set<Mode> modes,
    Function<ReplistoreProperties, @Nullable Object> value,
    List<String> errorNames,
    boolean isLenient) {

  /** Without {@link #from}, the factory of the store calls the setter. */
  static Option option(String property, String setter, Mode... modes) {
    return new Option(
        PropertyReader.PREFIX + "." + property,
        setter,
        Set.of(modes),
        unused -> null,
        List.of(setter),
        false);
  }

  static Option ofStarter(String property, Mode... modes) {
    return option(property, "", modes);
  }

  Option from(Function<ReplistoreProperties, @Nullable Object> getter) {
    return new Option(property, setter, modes, getter, errorNames, isLenient);
  }

  Option reportedAs(String... names) {
    return new Option(property, setter, modes, value, List.of(names), isLenient);
  }

  /** For a name that released versions ignore in the environment, so applications may use it. */
  Option lenient() {
    return new Option(property, setter, modes, value, errorNames, true);
  }

  boolean covers(String name) {
    return name.equals(property) || name.startsWith(property + ".");
  }

  /** The property, and its former name if it has one. */
  Stream<String> names() {
    return Stream.concat(Stream.of(property), FormerProperties.of(property).stream());
  }

  /** Returns the setter's result, because a builder may be immutable. */
  Object apply(ReplistoreProperties properties, Object builder) {
    Object given = value.apply(properties);
    if (given == null) {
      return builder;
    }
    Object argument = argument(given);
    for (Method method : builder.getClass().getMethods()) {
      if (method.getName().equals(setter) && method.getReturnType() == builder.getClass()) {
        Class<?>[] types = method.getParameterTypes();
        if (types.length == 0 && argument instanceof Boolean isOn) {
          return isOn ? call(method, builder) : builder;
        }
        if (types.length == 1 && ClassUtils.isAssignableValue(types[0], argument)) {
          return call(method, builder, argument);
        }
      }
    }
    throw new IllegalStateException(
        "%s has no method %s for %s; use the same version of all Replistore modules"
            .formatted(builder.getClass().getName(), setter, property));
  }

  private static Object argument(Object value) {
    if (value instanceof List<?> items) {
      return items.stream().map(String::valueOf).toArray(String[]::new);
    }
    return value instanceof DataSize size ? size.toBytes() : value;
  }

  private static Object call(Method method, Object builder, Object... arguments) {
    return Objects.requireNonNull(ReflectionUtils.invokeMethod(method, builder, arguments));
  }
}
