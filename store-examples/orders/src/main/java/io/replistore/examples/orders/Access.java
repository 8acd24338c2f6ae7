package io.replistore.examples.orders;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

/** Orders and probes are public. A viewer reads the actuator, and an operator also repairs. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication
class Access {
  @Bean
  SecurityFilterChain actuator(HttpSecurity http) throws Exception {
    return http.securityMatcher("/actuator/**")
        .authorizeHttpRequests(requests -> {
          requests.requestMatchers("/actuator/health/**").permitAll();
          requests.requestMatchers(HttpMethod.GET).hasAnyRole("VIEWER", "OPERATOR");
          requests.anyRequest().hasRole("OPERATOR");
        })
        .httpBasic(Customizer.withDefaults())
        .sessionManagement(s -> s.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
        // Scripts have no CSRF token. The endpoint itself rejects forms from other sites.
        .csrf(csrf -> csrf.ignoringRequestMatchers("/actuator/replistore/**"))
        .build();
  }

  /**
   * Stands for your identity provider. Each password starts with its encoding, such as {bcrypt}.
   */
  @Bean
  @SuppressWarnings("UnnecessaryMethodReference")
  UserDetailsService users(
      @Value("${orders.viewer-password}") String viewer,
      @Value("${orders.operator-password}") String operator) {
    var users =
        new InMemoryUserDetailsManager(
            User.withUsername("viewer").password(viewer).roles("VIEWER").build(),
            User.withUsername("operator").password(operator).roles("OPERATOR").build());
    // Read-only, or Spring would rehash the passwords with bcrypt, and each scrape would pay for
    // it.
    return users::loadUserByUsername;
  }
}
