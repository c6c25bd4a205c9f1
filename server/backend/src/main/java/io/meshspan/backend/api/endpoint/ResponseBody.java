package io.meshspan.backend.api.endpoint;

import com.linecorp.armeria.common.MediaType;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * The body of a response with status 200.
 *
 * @param writer may throw what a {@link Endpoint.Handler} may throw, until it has written 64 KiB
 */
public record ResponseBody(MediaType type, Writer writer) {
  /** Writes a body, on a thread that may block. */
  public interface Writer {
    /**
     * Writes at the pace of the client.
     *
     * @throws java.util.concurrent.CancellationException when the client has disconnected
     */
    void writeTo(OutputStream out) throws IOException;
  }

  public static ResponseBody text(String text) {
    return new ResponseBody(
        MediaType.PLAIN_TEXT_UTF_8, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }
}
