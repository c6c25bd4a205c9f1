package io.meshspan.spring;

import io.micrometer.observation.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/** Recognizes requests to Actuator's endpoints. Thread-safe. */
final class ActuatorRequests {
  private static final Log LOG = LogFactory.getLog(ActuatorRequests.class);

  private final Environment environment;
  private final ManagementPortType portType;

  /** Read at the first request, since endpoints depend on the observation registry. */
  private final Supplier<List<String>> paths;

  ActuatorRequests(ObjectProvider<PathMappedEndpoints> endpoints, Environment environment) {
    this.environment = environment;
    portType = ManagementPortType.get(environment);
    paths = SingletonSupplier.of(() -> endpoints.stream().flatMap(e -> paths(e).stream()).toList());
  }

  /** Never throws. */
  boolean contains(Observation.Context context) {
    try {
      ServerRequest request = ServerRequest.of(context);
      return request != null && (isOnManagementPort(request) || hasEndpointPath(request));
    } catch (RuntimeException e) {
      LOG.debug("Cannot tell whether a request is for Actuator; it is traced", e);
      return false;
    }
  }

  private boolean isOnManagementPort(ServerRequest request) {
    return portType == ManagementPortType.DIFFERENT
        && request.localPort()
            == environment.getProperty("local.management.port", Integer.class, 0);
  }

  private boolean hasEndpointPath(ServerRequest request) {
    String requested = request.pathInApplication();
    for (String path : paths.get()) {
      if (requested.startsWith(path)
          && (requested.length() == path.length() || requested.charAt(path.length()) == '/')) {
        return true;
      }
    }
    return false;
  }

  /** The endpoints' paths on the application's port, below its context path. */
  private List<String> paths(PathMappedEndpoints endpoints) {
    List<String> found = new ArrayList<>();
    if (portType == ManagementPortType.SAME) {
      String base = endpoints.getBasePath();
      found.addAll(base.length() > 1 ? List.of(base) : endpoints.getAllPaths());
    }
    endpoints.forEach(each -> found.addAll(each.getAdditionalPaths(WebServerNamespace.SERVER)));
    String servlet =
        normalize(
            environment.getProperty(
                "spring.mvc.servlet.path",
                environment.getProperty("spring.jersey.application-path", "")));
    return found.stream()
        .map(ActuatorRequests::normalize)
        .filter(path -> !path.isEmpty())
        .map(path -> servlet + path)
        .toList();
  }

  /** Returns a path with a leading and no trailing slash; empty for the root. */
  private static String normalize(String path) {
    return StringUtils.trimTrailingCharacter(
        "/" + StringUtils.trimLeadingCharacter(path, '/'), '/');
  }
}
