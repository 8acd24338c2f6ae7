package io.replistore.spring;

import io.replistore.spring.internal.config.StorePropertySource;
import io.replistore.spring.internal.properties.ConditionalOnStore;
import io.replistore.spring.internal.properties.Switch;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Makes the store a property source if {@code replistore.config.prefix} is set. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnStore(with = Switch.PROPERTY_SOURCE)
class PropertySourceConfiguration {

  @Bean(StorePropertySource.BEAN)
  StorePropertySource replistorePropertySource(
      ConfigurableApplicationContext context, LiveConfigurations live) {
    return new StorePropertySource(
        context.getEnvironment().getRequiredProperty(StorePropertySource.PREFIX).strip(),
        context,
        live.views());
  }
}
