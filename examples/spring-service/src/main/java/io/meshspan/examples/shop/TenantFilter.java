package io.meshspan.examples.shop;

import io.opentelemetry.api.trace.Span;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/** Passes the header {@code X-Tenant} to the controller and to the request's span. */
@Component
@Profile("!prices")
class TenantFilter extends OncePerRequestFilter {
  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    String tenant = Objects.requireNonNullElse(request.getHeader("X-Tenant"), "guest");
    request.setAttribute("tenant", tenant);
    Span.current().setAttribute("tenant.id", tenant);
    chain.doFilter(request, response);
  }
}
