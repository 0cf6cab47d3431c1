package com.example.service.jpa;

import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

/** The rules from docs/actuator.md. Ann is an operator, and Bob may only read. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication
class Security {
  @Bean
  SecurityFilterChain lanekeeperSecurity(HttpSecurity http) throws Exception {
    return http.securityMatcher("/actuator/lanekeeper/**")
        .authorizeHttpRequests(
            requests ->
                requests
                    .requestMatchers(HttpMethod.GET)
                    .hasRole("SUPPORT")
                    .anyRequest()
                    .hasRole("OPERATOR"))
        .httpBasic(Customizer.withDefaults())
        .csrf(csrf -> csrf.disable())
        .build();
  }

  @Bean
  UserDetailsService users() {
    return new InMemoryUserDetailsManager(
        User.withUsername("ann").password("{noop}test").roles("SUPPORT", "OPERATOR").build(),
        User.withUsername("bob").password("{noop}test").roles("SUPPORT").build());
  }
}
