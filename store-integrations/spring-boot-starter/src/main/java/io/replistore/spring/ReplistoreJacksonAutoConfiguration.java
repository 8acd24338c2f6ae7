package io.replistore.spring;

import io.replistore.jackson.Jackson2Codecs;
import io.replistore.jackson.JacksonCodecs;
import io.replistore.jackson.JsonCodecs;
import io.replistore.jackson.ReplistoreJackson2Module;
import io.replistore.jackson.ReplistoreJacksonModule;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configures the application's Jackson mapper to serialize the store's results and to encode stored
 * values. Jackson 3 takes precedence over Jackson 2.
 */
@AutoConfiguration(
    afterName = {
      "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration",
      "org.springframework.boot.jackson2.autoconfigure.Jackson2AutoConfiguration"
    })
public class ReplistoreJacksonAutoConfiguration {
  /** Called by Spring Boot. */
  public ReplistoreJacksonAutoConfiguration() {}

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "tools.jackson.databind.json.JsonMapper")
  static class WithJackson3 {
    @Bean
    ReplistoreJacksonModule replistoreJacksonModule() {
      return new ReplistoreJacksonModule();
    }

    @Bean
    @ConditionalOnMissingBean(JsonCodecs.class)
    @ConditionalOnBean(tools.jackson.databind.json.JsonMapper.class)
    JacksonCodecs replistoreCodecs(tools.jackson.databind.json.JsonMapper mapper) {
      return new JacksonCodecs(mapper);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "com.fasterxml.jackson.databind.ObjectMapper")
  static class WithJackson2 {
    @Bean
    ReplistoreJackson2Module replistoreJackson2Module() {
      return new ReplistoreJackson2Module();
    }

    @Bean
    @ConditionalOnMissingBean(JsonCodecs.class)
    @ConditionalOnBean(com.fasterxml.jackson.databind.ObjectMapper.class)
    Jackson2Codecs replistoreCodecs2(com.fasterxml.jackson.databind.ObjectMapper mapper) {
      return new Jackson2Codecs(mapper);
    }
  }
}
