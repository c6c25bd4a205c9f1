package io.meshspan.backend.receive.ingest;

import com.linecorp.armeria.common.AggregatedHttpRequest;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import io.meshspan.backend.receive.ingest.MessageBudget.Reservation;

/** Base of codecs over plain HTTP: compression, status codes and {@code Retry-After}. */
public abstract class HttpCodec implements IngestCodec {
  /** Decodes a decompressed body. */
  protected abstract DecodedBatch decode(byte[] body) throws RejectedMessageException;

  /** Returns an error response in the format of the protocol. */
  protected abstract HttpResponse error(HttpStatus status, String message);

  @Override
  public final DecodedBatch decode(AggregatedHttpRequest request, Reservation reservation)
      throws RejectedMessageException {
    String encoding = request.headers().get(HttpHeaderNames.CONTENT_ENCODING, "identity");
    return decode(Compression.decompress(encoding, request.content().array(), reservation));
  }

  @Override
  public final HttpResponse rejected(RejectedMessageException e) {
    return switch (e.kind()) {
      case MALFORMED -> error(HttpStatus.BAD_REQUEST, e.getMessage());
      case UNSUPPORTED ->
          error(HttpStatus.UNSUPPORTED_MEDIA_TYPE, e.getMessage())
              .mapHeaders(
                  headers ->
                      headers.toBuilder()
                          .set(HttpHeaderNames.ACCEPT_ENCODING, Compression.ACCEPTED)
                          .build());
      case TOO_LARGE -> error(HttpStatus.REQUEST_ENTITY_TOO_LARGE, e.getMessage());
      case NO_ROOM, ENDING ->
          error(HttpStatus.SERVICE_UNAVAILABLE, e.getMessage())
              .mapHeaders(
                  headers ->
                      headers.toBuilder()
                          .setLong(
                              HttpHeaderNames.RETRY_AFTER,
                              RejectedMessageException.RETRY_AFTER.toSeconds())
                          .build());
    };
  }

  @Override
  public final HttpResponse failed(String message) {
    return error(HttpStatus.INTERNAL_SERVER_ERROR, message);
  }
}
