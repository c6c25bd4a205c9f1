package io.meshspan.log.text;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.ZipException;

/**
 * Reads UTF-8, or UTF-16 with a byte order mark, plain or gzip-compressed. Any other content is a
 * {@link NotTextException}. Line ends stay as they are.
 */
public final class TextFile {
  private static final int MAX_CHARS = 16 << 20;
  private static final String NOT_TEXT = "this file is not UTF-8 text; save or unpack it as UTF-8";

  private TextFile() {}

  /** Consumes text as it is decoded. */
  public interface Handler {
    void read(Reader text) throws IOException;
  }

  /** Reads a whole file of at most 16 MiB. */
  public static String read(Path file) throws IOException {
    StringBuilder text = new StringBuilder();
    stream(
        Files.newInputStream(file),
        reader -> {
          char[] buffer = new char[8192];
          for (int count; (count = reader.read(buffer)) >= 0; ) {
            if (text.append(buffer, 0, count).length() > MAX_CHARS) {
              throw new NotTextException("this file is larger than 16 MiB; check the path");
            }
          }
        });
    if (text.indexOf("\0") >= 0) {
      throw new NotTextException(NOT_TEXT);
    }
    return text.toString();
  }

  /** Reads a file that must not be empty, as one is while an editor saves it. */
  public static String readSettings(Path file) throws IOException {
    String text = read(file);
    if (text.isBlank()) {
      throw new NotTextException("this file is empty; check that it was saved");
    }
    return text;
  }

  /** Streams a file of any size, and closes it. */
  public static void stream(InputStream file, Handler handler) throws IOException {
    try (PushbackInputStream in = new PushbackInputStream(file, 3);
        InputStream plain = startsWith(in, "1f8b") ? new GzipInput(in) : in) {
      handler.read(decode(plain, CodingErrorAction.REPORT));
    } catch (CharacterCodingException e) {
      throw new NotTextException(NOT_TEXT);
    } catch (ZipException | EOFException e) {
      throw new NotTextException("this gzip file is cut off or damaged; copy or compress it again");
    }
  }

  /** Decodes in the charset of the byte order mark, which is dropped. The default is UTF-8. */
  public static Reader decode(InputStream bytes, CodingErrorAction onInvalid) throws IOException {
    PushbackInputStream in = new PushbackInputStream(bytes, 3);
    Charset charset = startsWith(in, "fffe") || startsWith(in, "feff") ? UTF_16 : UTF_8;
    if (startsWith(in, "efbbbf")) {
      in.readNBytes(3);
    }
    return new InputStreamReader(in, charset.newDecoder().onMalformedInput(onInvalid));
  }

  private static boolean startsWith(PushbackInputStream in, String hex) throws IOException {
    byte[] head = in.readNBytes(hex.length() / 2);
    in.unread(head);
    return HexFormat.of().formatHex(head).equals(hex);
  }
}
