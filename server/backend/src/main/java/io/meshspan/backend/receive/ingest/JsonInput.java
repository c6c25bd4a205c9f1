package io.meshspan.backend.receive.ingest;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.log.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CodingErrorAction;

/**
 * A stream of JSON from a request or a file, with limits and plain error messages. Messages never
 * quote values, which may be confidential. Not thread-safe.
 */
public final class JsonInput {
  private static final int MAX_DEPTH = 1_000;
  private static final int MAX_NUMBER_CHARS = 1_000;
  private static final int MAX_NAME_CHARS = 50_000;
  private static final int MAX_STRING_CHARS = 64 << 20;

  // The limits of boundedTree. Each of an attribute's 32 levels takes up to four levels of JSON.
  private static final int MAX_TREE_DEPTH = 150;
  private static final int MAX_TREE_VALUES = 500_000;
  private static final int MAX_TREE_CHARS = 16 << 20;

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS) // as Python writes NaN
          // Jackson's table of field names is shared, so one client could fill it for all requests.
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxNumberLength(MAX_NUMBER_CHARS)
                  .maxNameLength(MAX_NAME_CHARS)
                  .maxStringLength(MAX_STRING_CHARS)
                  .build())
          .build();

  private final JsonParser parser;
  private long valuesLeft;
  private long charsLeft;
  private boolean isTooDeep;

  private JsonInput(JsonParser parser) {
    this.parser = parser;
  }

  /** Line and column, starting at 1. */
  public record Place(int line, int column) {
    private static Place of(JsonLocation location) {
      return new Place(location.getLineNr(), location.getColumnNr());
    }

    @Override
    public String toString() {
      return "line " + line + ", column " + column;
    }
  }

  /** Consumes the input, which is at its first token. */
  public interface Handler {
    void read(JsonInput in) throws IOException;
  }

  /** Reads a file in any encoding of {@link TextFile}, and closes it. */
  public static void readFile(InputStream file, Handler handler) throws IOException {
    JsonFactory json =
        JSON.rebuild()
            .enable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES) // in a table of its own
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .build();
    TextFile.stream(file, text -> read(json.createParser(text), "the file", handler));
  }

  /** Reads the decompressed body of a request. */
  public static void readBody(byte[] body, Handler handler) throws RejectedMessageException {
    readBody(body, "spans", handler);
  }

  /** Reads a body with other items than spans. */
  public static void readBody(byte[] body, String items, Handler handler)
      throws RejectedMessageException {
    if (body.length > 1 && body[0] == 0x1f && body[1] == (byte) 0x8b) {
      throw RejectedMessageException.malformed(
          "the body is gzip-compressed; unpack it, or declare it with Content-Encoding: gzip");
    }
    try {
      // As in protobuf, a value that a client cut within a character must not cost the batch.
      Reader text = TextFile.decode(new ByteArrayInputStream(body), CodingErrorAction.REPLACE);
      read(JSON.createParser(text), "the body", handler);
    } catch (IOException e) {
      throw RejectedMessageException.malformed(
          "the body is not JSON with " + items + ": " + e.getMessage().replace("the file", "it"));
    }
  }

  private static void read(JsonParser parser, String source, Handler handler) throws IOException {
    try (parser) {
      try {
        if (parser.nextToken() == null) {
          throw new MalformedJsonException(
              new Place(1, 1), source + " is empty; check the export that wrote it");
        }
        handler.read(new JsonInput(parser));
      } catch (StreamConstraintsException e) {
        throw new MalformedJsonException(
            Place.of(parser.currentLocation()), exceededLimit(parser.getParsingContext()));
      } catch (JsonProcessingException e) {
        JsonLocation at = e.getLocation() == null ? parser.currentLocation() : e.getLocation();
        throw new MalformedJsonException(
            Place.of(at), syntaxError(parser.getParsingContext(), e, source));
      }
    }
  }

  private static String exceededLimit(JsonStreamContext context) {
    return context.getNestingDepth() >= MAX_DEPTH
        ? "objects and lists are nested more than " + MAX_DEPTH + " levels deep; flatten them"
        : "a number exceeds %s characters, a field name %s, or a string %s; shorten it"
            .formatted(MAX_NUMBER_CHARS, MAX_NAME_CHARS, MAX_STRING_CHARS);
  }

  private static String syntaxError(
      JsonStreamContext context, JsonProcessingException e, String source) {
    if (context.inRoot()) {
      return "found text that is not JSON; remove comments and other text around the documents";
    }
    String within = context.inArray() ? "a list" : "an object";
    // Jackson throws JsonEOFException only for some of these.
    return e.getOriginalMessage().startsWith("Unexpected end-of-input")
        ? source + " ends within " + within + "; it is cut off, so export or copy it again"
        : "invalid JSON in "
            + within
            + "; check the quotes, backslashes, commas, brackets and spaces here";
  }

  /** The tokens. Their syntax errors are translated when they leave the {@link Handler}. */
  public JsonParser parser() {
    return parser;
  }

  /** The line and column of the current token. */
  public Place place() {
    return Place.of(parser.currentTokenLocation());
  }

  /** Reads the current value. {@code asText} returns its numbers as they were written. */
  public JsonNode tree() throws IOException {
    valuesLeft = Long.MAX_VALUE;
    charsLeft = Long.MAX_VALUE;
    return value(Integer.MAX_VALUE);
  }

  /**
   * Reads the current value, such as a span, in bounded memory. {@code asText} returns its numbers
   * as they were written.
   *
   * @throws RejectedSpanException if it is too large or deep; the value is still consumed
   */
  public JsonNode boundedTree() throws IOException, RejectedSpanException {
    valuesLeft = MAX_TREE_VALUES;
    charsLeft = MAX_TREE_CHARS;
    isTooDeep = false;
    JsonNode tree = value(MAX_TREE_DEPTH);
    if (isBeyondLimits()) {
      throw new RejectedSpanException(isTooDeep ? RejectReason.TOO_DEEP : RejectReason.TOO_LARGE);
    }
    return tree;
  }

  private boolean isBeyondLimits() {
    return isTooDeep || valuesLeft < 0 || charsLeft < 0;
  }

  private JsonNode value(int depthLeft) throws IOException {
    isTooDeep |= depthLeft == 0;
    valuesLeft--;
    charsLeft -= parser.getTextLength();
    if (isBeyondLimits()) {
      parser.skipChildren();
      return NODES.nullNode();
    }
    return switch (parser.currentToken()) {
      case START_OBJECT -> object(depthLeft);
      case START_ARRAY -> list(depthLeft);
      case VALUE_STRING -> NODES.textNode(parser.getText());
      case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number();
      default -> NODES.nullNode();
    };
  }

  private JsonNode object(int depthLeft) throws IOException {
    ObjectNode object = NODES.objectNode();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      charsLeft -= name.length();
      parser.nextToken();
      JsonNode value = value(depthLeft - 1);
      if (!isBeyondLimits()) {
        object.set(name, value);
      }
    }
    return object;
  }

  private JsonNode list(int depthLeft) throws IOException {
    ArrayNode list = NODES.arrayNode();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      JsonNode value = value(depthLeft - 1);
      if (!isBeyondLimits()) {
        list.add(value);
      }
    }
    return list;
  }

  private JsonNode number() throws IOException {
    String text = parser.getText();
    boolean isLong =
        parser.hasToken(JsonToken.VALUE_NUMBER_INT)
            && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER
            && !text.equals("-0");
    return isLong
        ? NODES.numberNode(parser.getLongValue())
        : new NumberLiteral(text.equals("-0") ? -0.0 : parser.getDoubleValue(), text);
  }

  /** Keeps the digits, since a double cannot hold a time in nanoseconds. */
  private static final class NumberLiteral extends DoubleNode {
    private final String text;

    NumberLiteral(double value, String text) {
      super(value);
      this.text = text;
    }

    @Override
    public String asText() {
      return text;
    }
  }
}
