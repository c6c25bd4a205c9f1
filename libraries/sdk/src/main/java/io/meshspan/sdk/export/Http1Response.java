package io.meshspan.sdk.export;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Parses one HTTP/1 response (RFC 9112) in bounded memory. */
final class Http1Response {
  private static final int MAX_FRAMING_BYTES = 256 << 10; // all lines together

  private final InputStream in;
  private final Map<String, String> headers = new HashMap<>();
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();
  private int framingBytes;
  private String statusLine;
  private boolean isComplete;

  /** Reads up to the body, and skips interim responses. */
  Http1Response(InputStream in) throws IOException {
    this.in = in;
    do {
      statusLine = readLine();
      if (!statusLine.startsWith("HTTP/1.") || statusLine.length() < 12) {
        throw new ProtocolException("Unexpected status line: the response is not HTTP/1");
      }
      headers.clear();
      readHeaders();
    } while (status() / 100 == 1);
  }

  int status() throws IOException {
    return (int) number(statusLine.substring(9, 12), 10);
  }

  String message() {
    return statusLine.substring(12).trim();
  }

  /** The last value; null if there is none. */
  String header(String name) {
    return headers.get(name.toLowerCase(Locale.ROOT));
  }

  /** Reads and decodes the body. Cuts it off at the limit. */
  byte[] readBody(int maxBytes) throws IOException {
    String length = status() == 204 ? "0" : headers.get("content-length");
    if (status() != 204 && "chunked".equalsIgnoreCase(headers.get("transfer-encoding"))) {
      isComplete = readChunks(maxBytes);
    } else if (length != null) {
      isComplete = readPart(number(length, 10), maxBytes);
    } else {
      body.writeBytes(in.readNBytes(maxBytes));
    }
    if (body.size() == 0 || !"gzip".equalsIgnoreCase(headers.get("content-encoding"))) {
      return body.toByteArray();
    }
    try (InputStream decoded = new GZIPInputStream(new ByteArrayInputStream(body.toByteArray()))) {
      return decoded.readNBytes(maxBytes);
    }
  }

  /** Whether the connection can carry another request. */
  boolean keepsAlive() throws IOException {
    boolean isLast = "close".equalsIgnoreCase(headers.get("connection"));
    return isComplete && !isLast && in.available() == 0;
  }

  private boolean readChunks(int maxBytes) throws IOException {
    long size;
    while ((size = number(readLine().split(";", 2)[0].trim(), 16)) > 0) {
      if (!readPart(size, maxBytes)) {
        return false;
      }
      readLine();
    }
    readHeaders(); // the trailers
    return true;
  }

  /** Returns whether all of the part is within the body's limit. */
  private boolean readPart(long size, int maxBytes) throws IOException {
    byte[] part = new byte[(int) Math.min(size, maxBytes - body.size())];
    if (in.readNBytes(part, 0, part.length) < part.length) {
      throw new EOFException("unexpected end of stream");
    }
    body.writeBytes(part);
    return part.length == size;
  }

  private void readHeaders() throws IOException {
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        headers.put(
            line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).trim());
      }
    }
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder(64);
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("unexpected end of stream");
      } else if (++framingBytes > MAX_FRAMING_BYTES) {
        throw new ProtocolException("the response's headers exceed 256 KiB");
      }
      line.append((char) next);
    }
    return line.toString().trim();
  }

  private static long number(String text, int radix) throws ProtocolException {
    try {
      return Integer.toUnsignedLong(Integer.parseUnsignedInt(text, radix));
    } catch (NumberFormatException e) {
      throw new ProtocolException("the response has an invalid status or length");
    }
  }
}
