package io.meshspan.backend.api.endpoint;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;

/** The error responses of an API. */
public interface ErrorFormat {
  HttpResponse of(HttpStatus status, String message);
}
