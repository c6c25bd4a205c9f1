package io.meshspan.backend.receive.ingest;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.ResponseHeaders;
import io.meshspan.backend.http.PlainText;

/** The codec of Zipkin and Jaeger, which define no response body: errors are plain text. */
public final class PlainTextCodec extends HttpCodec {
  private final Decoder decoder;

  public PlainTextCodec(Decoder decoder) {
    this.decoder = decoder;
  }

  public interface Decoder {
    DecodedBatch decode(byte[] body) throws RejectedMessageException;
  }

  @Override
  protected DecodedBatch decode(byte[] body) throws RejectedMessageException {
    return decoder.decode(body);
  }

  @Override
  public HttpResponse accepted(DecodedBatch batch) {
    if (batch.rejectedSpans() == 0) {
      return HttpResponse.of(ResponseHeaders.of(HttpStatus.ACCEPTED));
    }
    // These protocols have no partial success: only a message without any valid span is an error.
    return error(
        batch.spans().isEmpty() ? HttpStatus.BAD_REQUEST : HttpStatus.ACCEPTED, batch.reasons());
  }

  @Override
  protected HttpResponse error(HttpStatus status, String message) {
    return PlainText.of(status, message);
  }
}
