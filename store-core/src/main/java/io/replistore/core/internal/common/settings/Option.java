package io.replistore.core.internal.common.settings;

import io.replistore.api.StoreLimits;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * A row of {@link Options}.
 *
 * @param property the full name of a property, or of a section
 * @param setter the builder method; a name, because the builder's module may be absent. Empty for a
 *     property of the starter itself
 * @param modes where the property has an effect
 * @param format the type of the value
 * @param isDirect whether {@link Settings#applyTo} calls the setter
 * @param errorNames the options that the library's errors name if this property is invalid
 * @param conversion makes the setter's argument from the value and the builder's limits
 */
public record Option(
    String property,
    String setter,
    Set<StoreKind> modes,
    Format format,
    boolean isDirect,
    List<String> errorNames,
    BiFunction<Object, StoreLimits, Object> conversion) {

  static Option option(String property, String setter, Format format, StoreKind... modes) {
    return new Option(
        Options.PREFIX + property,
        setter,
        Set.of(modes),
        format,
        format != Format.SPRING,
        List.of(setter),
        (value, limits) ->
            value instanceof List<?> items
                ? items.stream().map(String::valueOf).toArray(String[]::new)
                : value);
  }

  static Option ofStarter(String property, StoreKind... modes) {
    return option(property, "", Format.SPRING, modes);
  }

  /** For a setter that the builder's module calls, with its own types or several values. */
  Option indirect() {
    return new Option(property, setter, modes, format, false, errorNames, conversion);
  }

  Option reportedAs(String... names) {
    return new Option(property, setter, modes, format, isDirect, List.of(names), conversion);
  }

  Option converted(BiFunction<Object, StoreLimits, Object> other) {
    return new Option(property, setter, modes, format, isDirect, errorNames, other);
  }

  public boolean covers(String name) {
    return name.equals(property) || name.startsWith(property + ".");
  }

  /** Returns the setter's result, because a builder may be immutable. */
  Object apply(Object builder, Object argument) {
    for (Method method : builder.getClass().getMethods()) {
      if (method.getName().equals(setter) && method.getReturnType() == builder.getClass()) {
        List<Class<?>> types =
            MethodType.methodType(void.class, method.getParameterTypes()).wrap().parameterList();
        if (types.isEmpty() && argument instanceof Boolean isOn) {
          return isOn ? call(method, builder) : builder;
        }
        if (types.size() == 1 && types.getFirst().isInstance(argument)) {
          return call(method, builder, argument);
        }
      }
    }
    throw new IllegalStateException(
        "%s has no method %s for %s; use the same version of all Replistore modules"
            .formatted(builder.getClass().getName(), setter, property));
  }

  private static Object call(Method method, Object builder, Object... arguments) {
    try {
      return Objects.requireNonNull(method.invoke(builder, arguments));
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }
}
