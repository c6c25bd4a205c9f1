package io.meshspan.sdk.export;

import io.opentelemetry.sdk.common.export.HttpResponse;

/** A successful HTTP response. */
public final class ReceivedResponse implements HttpResponse {
  private final int status;
  private final byte[] body;

  /** Creates a response. Does not copy the body. */
  public ReceivedResponse(int status, byte[] body) {
    this.status = status;
    this.body = body;
  }

  @Override
  public int getStatusCode() {
    return status;
  }

  /** Always empty, since HTTP/2 has no status messages. */
  @Override
  public String getStatusMessage() {
    return "";
  }

  @Override
  public byte[] getResponseBody() {
    return body;
  }
}
