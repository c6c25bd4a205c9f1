package io.meshspan.backend.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpHeaders;
import com.linecorp.armeria.server.file.HttpFile;
import com.linecorp.armeria.server.file.HttpFileBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * A file of the page in memory, in both encodings. Armeria's EncodingService would need a Brotli
 * library.
 */
record PageFile(HttpFile plain, HttpFile gzip) {
  private static final Pattern ZERO_WEIGHT = Pattern.compile("q=0(\\.0*)?");

  static PageFile of(String text, HttpHeaders headers) {
    byte[] content = text.getBytes(UTF_8);
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
      out.write(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new PageFile(
        builder(content, headers).build(),
        builder(compressed.toByteArray(), headers)
            .addHeader(HttpHeaderNames.CONTENT_ENCODING, "gzip")
            .build());
  }

  /** The entity tag is a hash of the bytes: each encoding has its own, the same on any backend. */
  private static HttpFileBuilder builder(byte[] bytes, HttpHeaders headers) {
    String tag = UUID.nameUUIDFromBytes(bytes).toString();
    return HttpFile.builder(HttpData.wrap(bytes))
        .entityTag((path, attributes) -> tag)
        .lastModified(false)
        .addHeaders(headers)
        .addHeader(HttpHeaderNames.VARY, "Accept-Encoding");
  }

  /** Compressed if the request names gzip with a weight above zero (RFC 9110 §12.5.3). */
  HttpFile encodedFor(HttpHeaders request) {
    String accepted = String.join(",", request.getAll(HttpHeaderNames.ACCEPT_ENCODING));
    for (String coding : accepted.toLowerCase(Locale.ROOT).split(",", -1)) {
      String[] parts = coding.split(";", 2);
      if (parts[0].strip().equals("gzip")) {
        return parts.length > 1 && ZERO_WEIGHT.matcher(parts[1].strip()).matches() ? plain : gzip;
      }
    }
    return plain;
  }
}
