package io.replistore.spring.internal.properties;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.StarterOptions;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Evaluates {@link ConditionalOnStore}. Spring AOT evaluates conditions only in the build, so the
 * build gets the beans of all switches, and each start removes those that its properties turn off.
 *
 * <p>A build with a disabled store gets none of them: the application's own conditions may depend
 * on whether there is a store.
 */
public final class SwitchedBeans implements BeanDefinitionRegistryPostProcessor {
  private final Environment environment;

  public SwitchedBeans(Environment environment) {
    this.environment = environment;
  }

  static final class OnStore implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return holds(
          metadata.getAnnotations().get(ConditionalOnStore.class).synthesize(),
          context.getEnvironment());
    }
  }

  private static boolean holds(ConditionalOnStore condition, Environment environment) {
    return Switch.STORE.isOn(environment)
        && (SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)
            || (Stream.of(condition.with()).allMatch(one -> one.isOn(environment))
                && Stream.of(condition.without()).noneMatch(one -> one.isOn(environment))));
  }

  @Override
  public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
    if (!AotDetector.useGeneratedArtifacts()) {
      return;
    }
    boolean isBuiltWithStore = false;
    for (String name : registry.getBeanDefinitionNames()) {
      List<ConditionalOnStore> conditions = conditionsOf(registry.getBeanDefinition(name));
      isBuiltWithStore |= !conditions.isEmpty();
      if (!conditions.stream().allMatch(condition -> holds(condition, environment))) {
        registry.removeBeanDefinition(name);
      }
    }
    if (!isBuiltWithStore && Switch.STORE.isOn(environment)) {
      throw new InvalidConfigException(
          StarterOptions.ENABLED.property(),
          "true",
          "was false when Spring AOT processed the application; build it with true, or start it"
              + " with false");
    }
  }

  /** Those of the {@code @Bean} method, and of the classes that enclose it. */
  private static List<ConditionalOnStore> conditionsOf(BeanDefinition definition) {
    Method method =
        definition instanceof RootBeanDefinition root ? root.getResolvedFactoryMethod() : null;
    if (method == null) {
      return List.of();
    }
    return Stream.concat(
            Stream.of(method),
            Stream.<Class<?>>iterate(
                method.getDeclaringClass(), Objects::nonNull, Class::getEnclosingClass))
        .flatMap(element -> Stream.ofNullable(element.getAnnotation(ConditionalOnStore.class)))
        .toList();
  }
}
