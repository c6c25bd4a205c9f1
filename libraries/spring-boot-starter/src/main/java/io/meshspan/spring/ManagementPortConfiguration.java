package io.meshspan.spring;

import io.meshspan.sdk.MeshspanSdk;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import java.util.EnumSet;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;

/**
 * Excludes the servlet container of {@code management.server.port} from traces. Spring does not
 * observe its requests, so each query of a health indicator would be a trace.
 */
@ManagementContextConfiguration(value = ManagementContextType.CHILD, proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnBean(MeshspanSdk.class)
class ManagementPortConfiguration {
  @Bean
  @SuppressWarnings("try") // the scope is only closed
  static FilterRegistrationBean<Filter> meshspanUntracedFilter() {
    FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>();
    registration.setFilter(
        (request, response, chain) -> {
          try (Scope untraced = Span.wrap(UntracedContext.create()).makeCurrent()) {
            chain.doFilter(request, response);
          }
        });
    registration.setDispatcherTypes(EnumSet.allOf(DispatcherType.class));
    registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
    return registration;
  }
}
