package io.meshspan.backend.api.endpoint;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.query.limits.QueryClient;
import io.meshspan.query.limits.StoreWarnings;
import io.meshspan.store.model.TraceId;

/**
 * A request to an {@link Endpoint}.
 *
 * @param body empty for GET
 */
public record ApiRequest(
    ServiceRequestContext context,
    QueryParameters parameters,
    HttpData body,
    StoreWarnings warnings)
    implements QueryClient {
  /** A path parameter, by its name in the route. */
  public String path(String name) {
    return context.pathParam(name);
  }

  /**
   * The path parameter {@code id} as a trace id in hex.
   *
   * @param error the message for an invalid id, with {@code %s} for the id
   */
  public TraceId traceId(String error) {
    String text = path("id");
    return TraceId.ofHex(text)
        .orElseThrow(() -> new InvalidParameterException(error.formatted(text)));
  }

  @Override
  public boolean isUrgent() {
    return parameters.text("incident").isPresent();
  }

  @Override
  public boolean isActive() {
    return !context.isCancelled();
  }
}
