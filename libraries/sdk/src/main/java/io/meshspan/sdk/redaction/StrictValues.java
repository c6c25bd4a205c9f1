package io.meshspan.sdk.redaction;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Applies a {@link StrictRule} to a string. Thread-safe. */
record StrictValues(RedactedValue replacement) {
  private static final Pattern HASH = Pattern.compile("hmac:[0-9a-f]{16}");
  private static final Pattern CODE = Pattern.compile("[\\w$.,:<>/{}()\\[\\]*+#-]{0,300}");
  private static final Pattern ADDRESS = Pattern.compile("\\d\\.\\d+\\.\\d+\\.\\d|:.*:");
  private static final Pattern PARTITION = Pattern.compile("(?s)(.+)(-\\d{1,6})");
  private static final Pattern WORD = Pattern.compile("[^ ,()]++");
  private static final Pattern HTTP_STATUS = Pattern.compile("[1-5]\\d\\d");
  private static final Pattern HARMLESS_SETTING =
      Pattern.compile(
          "(?i)|true|false|yes|no|on|off|hidden( #\\d\\d?)?"
              + "|-?\\d{1,19}(\\.\\d{1,4}){0,2}([kmgt]i?b?|m?s|[hd])?");

  /** The kinds of subject and scope, and the agent's names of resources. */
  private static final Set<String> LABELS =
      Set.of(
          ("MBean address all broker client clients cluster connector group jvm keyspace like"
                  + " listener partition pool server table topic user"
                  + " allocation container_memory container_threads descriptors direct_memory disk"
                  + " heap host_memory listen_queue memory memory_maps metaspace network"
                  + " packet_buffers page_cache processors quota steal swap threads volume")
              .split(" ", -1));

  /** Returns null if nothing may be sent. */
  String apply(StrictRule rule, String value) {
    return switch (rule) {
      case KEEP -> value;
      case CODE -> isCode(value) ? value : hash(value);
      case HASH -> hash(value);
      case PARTITION -> partition(value);
      case LABEL -> hashExcept(LABELS, value);
      case TEXT -> text(value);
      case STACK -> StackTraces.withoutMessages(value);
      case SETTING -> setting(value);
      case STATUS -> HTTP_STATUS.matcher(value).matches() ? value : null;
      case NUMBER, MEMBER, DROP -> null;
    };
  }

  static boolean isCode(String value) {
    return CODE.matcher(value).matches() && !ADDRESS.matcher(value).find();
  }

  /** A sensitive value is a hash already. An empty one means that the name is unknown. */
  String hash(String value) {
    return value.isEmpty() || HASH.matcher(value).matches() ? value : replacement.of(value);
  }

  private String partition(String value) {
    Matcher parts = PARTITION.matcher(value);
    return parts.matches() ? hash(parts.group(1)) + parts.group(2) : hash(value);
  }

  /** Hashes each run of other words as a whole, so that it equals the hash of that name. */
  String hashExcept(Set<String> kept, String text) {
    StringBuilder out = new StringBuilder();
    Matcher word = WORD.matcher(text);
    int copied = 0;
    boolean hasWord = word.find();
    while (hasWord) {
      int start = word.start();
      int end = start;
      for (; hasWord && !kept.contains(word.group()); hasWord = word.find()) {
        end = word.end();
      }
      if (end > start) {
        out.append(text, copied, start).append(hash(text.substring(start, end)));
        copied = end;
      }
      hasWord = hasWord && word.find();
    }
    return out.append(text, copied, text.length()).toString();
  }

  /** An ellipsis still says that there was a text, which for a disk means that it has failed. */
  private static String text(String value) {
    String known = PlatformErrors.in(value);
    return known.isEmpty() && !value.isEmpty() ? "…" : known;
  }

  /** Five bits, as the agent sends of other values, compare nodes even without a shared key. */
  private static String setting(String value) {
    return HARMLESS_SETTING.matcher(value).matches()
        ? value
        : "hidden #" + ((value.hashCode() * 0x9E3779B9) >>> 27);
  }
}
