package io.meshspan.log.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipException;

/**
 * Reads UTF-8 and UTF-16, with or without a byte order mark, plain or gzip-compressed. Any other
 * content is a {@link NotTextException}. Line ends stay as they are.
 */
public final class TextFile {
  private static final int MAX_CHARS = 16 << 20;
  private static final int HEAD_BYTES = 64;
  private static final String GZIP = "\037\213";
  private static final Map<String, String> OTHER_FORMATS =
      Map.of(
          "PK\3\4", "a zip archive; unpack it first",
          "(\265/\375", "zstd-compressed; unpack it with zstd -d",
          "\3757zXZ", "xz-compressed; unpack it with xz -d",
          "BZh9", "bzip2-compressed; unpack it with bzip2 -d",
          "\377\376\0\0", "UTF-32; save it as UTF-8",
          "\0\0\376\377", "UTF-32; save it as UTF-8");
  private static final Pattern LITTLE_ENDIAN = Pattern.compile("\\xff\\xfe|([\\s -~]\\x00){2}");
  private static final Pattern BIG_ENDIAN = Pattern.compile("\\xfe\\xff|(\\x00[\\s -~]){2}");
  private static final Pattern BINARY = Pattern.compile("[\\x00-\\x08\\x0e-\\x19]");

  private TextFile() {}

  /** Reads a whole file of at most 16 MiB. */
  public static String read(Path file) throws IOException {
    return read(Files.newInputStream(file));
  }

  private static String read(InputStream in) throws IOException {
    try (in;
        Reader reader = open(in)) {
      StringBuilder text = new StringBuilder();
      char[] buffer = new char[8192];
      for (int count; (count = reader.read(buffer)) >= 0; ) {
        if (text.append(buffer, 0, count).length() > MAX_CHARS) {
          throw new NotTextException("this file is larger than 16 MiB; check the path");
        }
      }
      return text.toString();
    }
  }

  /**
   * Reads settings that a person typed or pasted: no-break spaces and their like become spaces, and
   * zero-width ones and a terminal's colour codes are dropped. An empty file is a {@link
   * NotTextException}.
   */
  public static String readSettings(Path file) throws IOException {
    String text =
        read(file)
            .replaceAll("\\p{Zs}", " ")
            .replaceAll("[\\x{200B}\\x{2060}\\x{FEFF}]|\\e\\[[0-9;]*m", "");
    if (text.isBlank()) {
      throw new NotTextException("this file is empty; check that it was saved");
    }
    return text;
  }

  /** Converts text to UTF-8 without a byte order mark. Other content, such as DER, is unchanged. */
  public static byte[] toUtf8(byte[] content) {
    try {
      return read(new ByteArrayInputStream(content)).getBytes(UTF_8);
    } catch (IOException e) {
      return content;
    }
  }

  /**
   * Streams the text. The reader returns all text before an invalid byte, and then throws {@link
   * NotTextException}. Closing it closes the stream.
   */
  public static Reader open(InputStream bytes) throws IOException {
    return open(bytes, StrictReader::new);
  }

  private static Reader open(InputStream bytes, Decoding decoding) throws IOException {
    try {
      InputStream in = new BufferedInputStream(withAvailable(bytes, 0));
      if (head(in).startsWith(GZIP)) {
        // The JDK looks for a further gzip member only if bytes are available at that moment.
        in = new BufferedInputStream(withAvailable(new GzipInput(withAvailable(in, 1)), 0));
      }
      return decoding.open(in, charset(head(in)));
    } catch (ZipException | EOFException e) {
      throw damagedGzip();
    }
  }

  /**
   * Like {@link #open(InputStream)}, but reads invalid bytes as U+FFFD, and keeps a byte order
   * mark.
   */
  public static Reader openRepairing(InputStream bytes) throws IOException {
    return open(bytes, InputStreamReader::new);
  }

  private interface Decoding {
    Reader open(InputStream in, Charset charset) throws IOException;
  }

  /** Pipes that are opened by name fail when asked what is available. */
  private static InputStream withAvailable(InputStream bytes, int available) {
    return new FilterInputStream(bytes) {
      @Override
      public int available() {
        return available;
      }
    };
  }

  private static String head(InputStream in) throws IOException {
    in.mark(HEAD_BYTES);
    String head = new String(in.readNBytes(HEAD_BYTES), ISO_8859_1);
    in.reset();
    return head;
  }

  private static Charset charset(String head) throws NotTextException {
    for (Map.Entry<String, String> format : OTHER_FORMATS.entrySet()) {
      if (head.startsWith(format.getKey())) {
        throw new NotTextException("this file is " + format.getValue());
      }
    }
    if (LITTLE_ENDIAN.matcher(head).lookingAt()) {
      return UTF_16LE;
    }
    if (BIG_ENDIAN.matcher(head).lookingAt()) {
      return UTF_16BE;
    }
    if (BINARY.matcher(head).find()) {
      throw new NotTextException("this file is binary; expected text in UTF-8");
    }
    return UTF_8;
  }

  private static NotTextException damagedGzip() {
    return new NotTextException("this gzip file is cut off or damaged; copy or compress it again");
  }

  /** Drops byte order marks at the start of a line, where joined files have them too. */
  private static final class StrictReader extends Reader {
    // Marks invalid bytes, since an exception would lose the text before them. In decoded text,
    // it only follows a high surrogate.
    private static final char INVALID = Character.MIN_LOW_SURROGATE;

    private final Reader decoded;
    private final Charset charset;
    private long line = 1;
    private char previous = '\n';
    private String problem = "";

    StrictReader(InputStream in, Charset charset) {
      this.decoded =
          new InputStreamReader(
              in,
              charset
                  .newDecoder()
                  .onMalformedInput(CodingErrorAction.REPLACE)
                  .replaceWith(String.valueOf(INVALID)));
      this.charset = charset;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int end = offset;
      while (end == offset && length > 0) {
        if (!problem.isEmpty()) {
          throw new NotTextException("line " + line + " " + problem);
        }
        int count;
        try {
          count = decoded.read(buffer, offset, length);
        } catch (ZipException | EOFException e) {
          throw damagedGzip();
        }
        if (count < 0) {
          return -1;
        }
        for (int i = offset; i < offset + count && problem.isEmpty(); i++) {
          char c = buffer[i];
          if (c == 0) {
            problem = "has a NUL character; remove it, or save the file as UTF-8";
          } else if (c == INVALID && !Character.isHighSurrogate(previous)) {
            problem = "is not " + charset + " text; save the file as UTF-8";
          } else if (c != 0xFEFF || previous != '\n') {
            buffer[end++] = c;
            previous = c;
            line += c == '\n' ? 1 : 0;
          }
        }
      }
      return end - offset;
    }

    @Override
    public void close() throws IOException {
      decoded.close();
    }
  }
}
