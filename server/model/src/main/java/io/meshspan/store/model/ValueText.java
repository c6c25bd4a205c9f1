package io.meshspan.store.model;

import io.meshspan.store.model.AttributeValue.ArrayValue;
import io.meshspan.store.model.AttributeValue.BoolValue;
import io.meshspan.store.model.AttributeValue.BytesValue;
import io.meshspan.store.model.AttributeValue.DoubleValue;
import io.meshspan.store.model.AttributeValue.EmptyValue;
import io.meshspan.store.model.AttributeValue.LongValue;
import io.meshspan.store.model.AttributeValue.MapValue;
import io.meshspan.store.model.AttributeValue.StringValue;
import java.math.BigDecimal;
import java.util.Locale;

/** Formats values as Jaeger does. */
final class ValueText {
  private ValueText() {}

  /** See {@link AttributeValue#text}. */
  static String of(AttributeValue value) {
    if (value instanceof StringValue text) {
      return text.value();
    } else if (value instanceof LongValue whole) {
      return Long.toString(whole.value());
    } else if (value instanceof DoubleValue real) {
      return of(real.value());
    } else if (value instanceof BoolValue bool) {
      return Boolean.toString(bool.value());
    } else if (value instanceof BytesValue bytes) {
      return bytes.base64();
    } else if (value instanceof EmptyValue) {
      return "";
    }
    StringBuilder json = new StringBuilder();
    append(value, json);
    return json.toString();
  }

  /**
   * A JSON number, with an exponent only for very small and very large values; or NaN or infinity.
   */
  private static String of(double value) {
    if (Double.isNaN(value) || Double.isInfinite(value)) {
      return Double.toString(value);
    }
    double size = Math.abs(value);
    if (size != 0 && (size < 1e-6 || size >= 1e21)) {
      return BigDecimal.valueOf(value).stripTrailingZeros().toString().toLowerCase(Locale.ROOT);
    }
    if (value == 0) {
      return 1 / value < 0 ? "-0" : "0";
    }
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  private static void append(AttributeValue value, StringBuilder out) {
    if (value instanceof ArrayValue list) {
      out.append('[');
      String comma = "";
      for (AttributeValue each : list.values()) {
        out.append(comma);
        append(each, out);
        comma = ",";
      }
      out.append(']');
    } else if (value instanceof MapValue map) {
      out.append('{');
      String comma = "";
      for (Attribute each : map.entries()) {
        out.append(comma);
        quote(each.key(), out);
        out.append(':');
        append(each.value(), out);
        comma = ",";
      }
      out.append('}');
    } else if (value instanceof EmptyValue) {
      out.append("null");
    } else if (value instanceof BoolValue || value instanceof LongValue || isFinite(value)) {
      out.append(value.text());
    } else {
      quote(value.text(), out);
    }
  }

  private static boolean isFinite(AttributeValue value) {
    return value instanceof DoubleValue real && Double.isFinite(real.value());
  }

  private static void quote(String text, StringBuilder out) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        out.append('\\').append(c);
      } else if (c < ' ') {
        out.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
      } else {
        out.append(c);
      }
    }
    out.append('"');
  }
}
