package io.meshspan.store.node;

import java.util.Comparator;

/** Node IDs are text: a name with a number, a host name or a UUID. */
public final class NodeIds {
  /** Compares runs of digits by their value, so that {@code node-2} precedes {@code node-10}. */
  public static final Comparator<String> NATURAL_ORDER = NodeIds::compare;

  private NodeIds() {}

  private static int compare(String first, String second) {
    int at = 0;
    while (at < first.length() && at < second.length()) {
      int firstEnd = endOfDigits(first, at);
      int secondEnd = endOfDigits(second, at);
      if (firstEnd > at && secondEnd > at && firstEnd != secondEnd) {
        return firstEnd - secondEnd; // the longer number is the greater one
      }
      for (int end = Math.max(at + 1, Math.min(firstEnd, secondEnd)); at < end; at++) {
        if (first.charAt(at) != second.charAt(at)) {
          return first.charAt(at) - second.charAt(at);
        }
      }
    }
    return first.length() - second.length();
  }

  private static int endOfDigits(String text, int from) {
    int end = from;
    while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
      end++;
    }
    return end;
  }
}
