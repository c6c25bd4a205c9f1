package io.meshspan.backend.api.meshspan;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.access.Authorizer;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.http.PlainText;
import java.util.Optional;

/** Tells the web UI who has signed in. The object is empty without single sign-on. */
public final class UserApi {
  private UserApi() {}

  public static void mount(ServerBuilder server, Optional<String> logoutUrl) {
    server.service(
        "/api/meshspan/user",
        Endpoint.get(
            PlainText::of,
            request -> {
              ObjectNode json = JsonNodeFactory.instance.objectNode();
              Authorizer.userOf(request.context())
                  .ifPresent(
                      name -> {
                        json.put("name", name)
                            .put("readOnly", Authorizer.isRestricted(request.context()));
                        logoutUrl.ifPresent(url -> json.put("logoutUrl", url));
                      });
              request
                  .context()
                  .setAdditionalResponseHeader(HttpHeaderNames.CACHE_CONTROL, "no-store");
              return new ResponseBody(
                  MediaType.JSON_UTF_8, out -> out.write(json.toString().getBytes(UTF_8)));
            }));
  }
}
