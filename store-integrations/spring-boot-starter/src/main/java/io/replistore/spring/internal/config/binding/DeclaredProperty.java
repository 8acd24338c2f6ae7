package io.replistore.spring.internal.config.binding;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * A property as its class declares it, by a constructor parameter or by accessors.
 *
 * @param isAssigned whether Spring Boot passes a value of exactly this type; false without a
 *     setter, or with overloads
 */
public record DeclaredProperty(String name, Bindable<?> target, boolean isAssigned) {
  /** Empty for simple types and those of the JDK. */
  public static List<DeclaredProperty> of(Class<?> type) {
    if (SetterTypes.isSimple(type) || type.getName().startsWith("java.")) {
      return List.of();
    }
    Constructor<?> constructor =
        OptionsBinding.constructorOf(type)
            .orElseGet(() -> BindConstructorProvider.DEFAULT.getBindConstructor(type, false));
    if (constructor != null) {
      return Stream.of(constructor.getParameters())
          .map(one ->
              new DeclaredProperty(
                  one.getName(),
                  Bindable.of(ResolvableType.forMethodParameter(MethodParameter.forParameter(one)))
                      .withAnnotations(one.getAnnotations()),
                  true))
          .toList();
    }
    return ofAccessors(type);
  }

  /** Those of an object that exists already, whatever its constructor. */
  public static List<DeclaredProperty> ofAccessors(Class<?> type) {
    return Stream.of(
            ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
        .filter(DeclaredProperty::isAccessor)
        .collect(
            Collectors.groupingBy(
                one -> StringUtils.uncapitalizeAsProperty(one.getName().substring(3))))
        .entrySet()
        .stream()
        .map(one -> ofAccessors(type, one.getKey(), one.getValue()))
        .toList();
  }

  private static boolean isAccessor(Method method) {
    return (method.getModifiers() & (Modifier.PRIVATE | Modifier.PROTECTED | Modifier.STATIC)) == 0
        && method.getParameterCount() <= 1
        && method.getName().matches(method.getParameterCount() == 0 ? "get.+" : "set.+");
  }

  private static DeclaredProperty ofAccessors(Class<?> owner, String name, List<Method> accessors) {
    List<Method> setters = accessors.stream().filter(one -> one.getParameterCount() == 1).toList();
    ResolvableType type =
        setters.isEmpty()
            ? ResolvableType.forMethodReturnType(accessors.getFirst(), owner)
            : ResolvableType.forMethodParameter(setters.getFirst(), 0, owner);
    Field field = ReflectionUtils.findField(owner, name);
    Annotation[] annotations = field == null ? new Annotation[0] : field.getAnnotations();
    return new DeclaredProperty(
        name, Bindable.of(type).withAnnotations(annotations), setters.size() == 1);
  }

  public ConfigurationPropertyName below(ConfigurationPropertyName parent) {
    Name renamed = target.getAnnotation(Name.class);
    String dashed = DataObjectPropertyName.toDashedForm(renamed == null ? name : renamed.value());
    return parent.append(ConfigurationPropertyName.adapt(dashed, '.'));
  }
}
