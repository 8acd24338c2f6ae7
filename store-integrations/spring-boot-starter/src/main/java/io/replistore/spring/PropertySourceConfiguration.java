package io.replistore.spring;

import io.replistore.spring.internal.config.StorePropertySource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/** Makes the store a property source if {@code replistore.config.prefix} is set. */
@Configuration(proxyBeanMethods = false)
@Conditional(PropertySourceConfiguration.HasPrefix.class)
class PropertySourceConfiguration {

  @Bean(StorePropertySource.BEAN)
  StorePropertySource replistorePropertySource(
      ConfigurableApplicationContext context, LiveConfigurations live) {
    return new StorePropertySource(
        context.getEnvironment().getRequiredProperty(StorePropertySource.PREFIX).strip(),
        context,
        live.views());
  }

  /** Unlike {@code ConditionalOnProperty}, treats an empty environment variable as unset. */
  static final class HasPrefix implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return StringUtils.hasText(context.getEnvironment().getProperty(StorePropertySource.PREFIX));
    }
  }
}
