package io.replistore.spring.internal.config.binding;

import java.beans.PropertyDescriptor;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.unit.DataSize;

/**
 * Converts properties to the simple types of a class's setters, without creating an instance. The
 * class may be a connection pool or a client, whose constructor and setters have side effects.
 */
public record SetterTypes(
    Binder binder, Iterable<ConfigurationPropertySource> sources, ListGaps gaps) {
  public SetterTypes(Binder binder, Iterable<ConfigurationPropertySource> sources) {
    this(binder, sources, new ListGaps(BindHandler.DEFAULT));
  }

  /** Throws a {@code BindException} if a property below {@code name} cannot be converted. */
  public void check(ConfigurationPropertyName name, Class<?> type) {
    if (!hasPropertiesBelow(name)) {
      return; // also ends the recursion in a cycle of types
    }
    for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(type)) {
      String dashed = DataObjectPropertyName.toDashedForm(property.getName());
      Class<?> target = property.getPropertyType();
      if (target == null || !ConfigurationPropertyName.isValid(dashed)) {
        continue;
      }
      Method setter = property.getWriteMethod();
      if (!isSimple(target)) {
        gaps.check(name.append(dashed), target, sources);
        if (!target.getName().startsWith("java.")) {
          check(name.append(dashed), target);
        }
      } else if (setter != null && !isOverloaded(type, setter)) {
        // Spring Boot takes units and formats from the field.
        Field field = ReflectionUtils.findField(type, property.getName());
        Annotation[] formats = field == null ? new Annotation[0] : field.getAnnotations();
        var _ =
            binder.bind(
                name.append(dashed),
                Bindable.of(ResolvableType.forClass(target)).withAnnotations(formats));
      }
    }
  }

  /** Whether {@code type} is converted from one text, without opening a resource. */
  public static boolean isSimple(Class<?> type) {
    return BeanUtils.isSimpleValueType(type) || type == Duration.class || type == DataSize.class;
  }

  private boolean hasPropertiesBelow(ConfigurationPropertyName name) {
    return StreamSupport.stream(sources.spliterator(), false)
        .anyMatch(one -> one.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
  }

  /** Spring Boot may choose another overload, whose type accepts the value. */
  private static boolean isOverloaded(Class<?> type, Method setter) {
    return Stream.of(type.getMethods())
        .anyMatch(other ->
            other.getName().equals(setter.getName()) && !other.isBridge() && !other.equals(setter));
  }
}
