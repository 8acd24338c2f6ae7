package io.replistore.spring.internal.config.binding;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ReflectionUtils;

/**
 * Binds Replistore's options records inside an application's properties classes. A component
 * without a property keeps its existing value, or that of {@code DEFAULT}. Spring Boot would pass
 * null or 0 for it, which fails the start.
 */
final class OptionsBinding extends AbstractBindHandler {
  /** No auto-configuration, because test slices and other contexts bind properties without any. */
  static final class Installer
      implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    private static final String BEAN = "replistoreOptionsBinding";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
      ConfigurationPropertiesBindHandlerAdvisor advisor = OptionsBinding::new;
      if (!context.getBeanFactory().containsSingleton(BEAN)) {
        context.getBeanFactory().registerSingleton(BEAN, advisor);
      }
    }
  }

  /** A handler can supply a value that the binder has not found only in {@link #onFailure}. */
  private static final class TakeOverException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private OptionsBinding(BindHandler parent) {
    super(parent);
  }

  /** The canonical constructor, if {@code type} is an options record. */
  static Optional<Constructor<?>> constructorOf(Class<?> type) {
    if (!type.isRecord()
        || !type.getName().matches("io\\.replistore\\.(api|core|gateway)\\..*")
        || defaultsOf(type) == null) {
      return Optional.empty();
    }
    List<Class<?>> components =
        Stream.of(type.getRecordComponents()).<Class<?>>map(RecordComponent::getType).toList();
    return Stream.of(type.getConstructors())
        .filter(one -> List.of(one.getParameterTypes()).equals(components))
        .findFirst();
  }

  private static @Nullable Object defaultsOf(Class<?> type) {
    Field constant = ReflectionUtils.findField(type, "DEFAULT", type);
    return constant == null ? null : ReflectionUtils.getField(constant, null);
  }

  @Override
  public <T> @Nullable Bindable<T> onStart(
      ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
    Class<?> type = target.getType().toClass();
    if (constructorOf(type).isPresent()
        && !hasValue(name, context) // which is for the application's converter
        && DeclaredProperty.of(type).stream().anyMatch(one -> isSet(one.below(name), context))) {
      throw new TakeOverException();
    }
    return super.onStart(name, target, context);
  }

  @Override
  public @Nullable Object onFailure(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error)
      throws Exception {
    if (!(error instanceof TakeOverException)) {
      return super.onFailure(name, target, context, error);
    }
    try {
      return bind(name, target, context);
    } catch (RuntimeException e) {
      return super.onFailure(name, target, context, e);
    }
  }

  private Object bind(ConfigurationPropertyName name, Bindable<?> target, BindContext context) {
    Class<?> type = target.getType().toClass();
    Supplier<?> existing = target.getValue();
    Object base =
        Objects.requireNonNullElse(existing == null ? null : existing.get(), defaultsOf(type));
    List<DeclaredProperty> properties = DeclaredProperty.of(type);
    @Nullable Object[] arguments = new Object[properties.size()];
    for (int i = 0; i < arguments.length; i++) {
      ConfigurationPropertyName part = properties.get(i).below(name);
      Object bound =
          isSet(part, context)
              ? context.getBinder().bind(part, properties.get(i).target(), this).orElse(null)
              : null;
      arguments[i] =
          bound != null
              ? bound
              : ReflectionUtils.invokeMethod(type.getRecordComponents()[i].getAccessor(), base);
    }
    return BeanUtils.instantiateClass(constructorOf(type).orElseThrow(), arguments);
  }

  /** Asks the context, because the elements of a list come from a single source. */
  private static boolean isSet(ConfigurationPropertyName name, BindContext context) {
    return hasValue(name, context)
        || StreamSupport.stream(context.getSources().spliterator(), false)
            .anyMatch(one -> one.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
  }

  private static boolean hasValue(ConfigurationPropertyName name, BindContext context) {
    return StreamSupport.stream(context.getSources().spliterator(), false)
        .anyMatch(one -> one.getConfigurationProperty(name) != null);
  }
}
