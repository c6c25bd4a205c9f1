package io.meshspan.agent.evidence.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the numbers that the program's own wording labels as a duration, a size, a count, a
 * version, a node or a term.
 */
final class Quantities {
  /** Enough for a year in milliseconds. */
  private static final int MAX_MEASURE_DIGITS = 12;

  /** Larger numbers without a unit look like accounts and phone numbers. */
  private static final int MAX_COUNT_DIGITS = 8;

  private static final int MAX_NODE_DIGITS = 4;

  private static final Pattern NUMBER =
      Pattern.compile(
          """
          (?x) (?<![^\\s=:(\\[]) (?<!\\d\\s) (?: PT(?:[\\d.]{1,12}[HMS]){1,3}
            | (?<number>-?\\d++(?:,\\d{3}){0,3}(?:/\\d++)?)(?:\\.\\d{1,9})?
              (?: ]?\\s?(?<unit>(?i:[nuµm]?s|(?:nano|micro|milli)s|(?:nano|micro|milli|m)?sec(?:ond)?s?
                    |min(?:ute)?s?|hours?|[kmgt]i?b|bytes?|char(?:acter)?s))(?:\\(s\\))?
                | \\s(?<things>(?:attempt|(?:re|en)?trie|time|connection|thread|task|request|record|row
                    |message|partition|replica|node|broker|response|error|failure|file|segment|batche
                    |tombstone|cell|element|event|permit|session)(?:s|\\(s\\))|pending|live|active))?
          ) (?![\\p{L}\\w@/]|[.:,-]\\d|[.-]\\w|\\s\\d)
          """);
  private static final Pattern LABEL =
      labelOf(
          "size|length|count|capacity|timeout|duration|elapsed|latency|delay|lag|attempts?|retry"
              + "|retries|threads|tasks|connections|bytes|millis|ms|seconds|active|idle|waiting");

  /** These also label money, so they count only in a text about a resource. */
  private static final Pattern BOUND =
      labelOf("total|limit|max|maximum|min|used|allocated|free|available|pending|exceeds|than");

  private static final Pattern RESOURCE =
      Pattern.compile("(?i)\\b(?:connection|memory|bytes|length|size|queue|thread|buffer)");

  /** A shop has terms and brokers too, so these count only in a text about a cluster. */
  private static final Pattern NODE =
      labelOf("(?:node|broker|replica|leader|follower|controller|peer|voter|server)(?:[ ._]?id)?");

  private static final Pattern TERM = labelOf("term|epoch|generation");

  private static final Pattern CLUSTER =
      Pattern.compile(
          "(?i)\\b(?:leader|follower|replica|elect(?:ed|ion)|vot(?:e|ing)|quorum|raft|epoch|isr"
              + "|fenc|partition|cluster|heartbeat|connect|disconnect)");

  /** A unit after these may be a part of the argument, as in "after {}" with "2 seconds". */
  private static final Pattern BEFORE_MEASURE = labelOf("after|within|took");

  /** In "user 4711 requests a reset", nothing is counted. */
  private static final Pattern OF_ID =
      labelOf("id|number|code|account|customer|client|member|patient|order|card|session|tenant");

  /** An IPv4 address has more parts, and a date has a year or a leading zero. */
  private static final Pattern VERSION =
      Pattern.compile(
          """
          (?x) (?<![^\\s=:(\\['"]) v?(?:0|[1-9]\\d?)(?<minor>\\.(?:0|[1-9]\\d?))?(?<patch>\\.(?:0|[1-9]\\d{0,2}))?
          (?:[.-](?i:final|release|snapshot|ga|(?:alpha|beta|rc|m|iv)\\d{0,2}))?
          (?![\\p{L}\\w@/]|[.:,-]\\w|\\s\\d)
          """);

  private static final Pattern ABOUT_VERSIONS =
      Pattern.compile("(?<!\\p{L})(version|VERSION)|Version");
  private static final Pattern BEFORE_VERSION = labelOf("version");

  private Quantities() {}

  static void keep(Excerpt text, int from) {
    String wording = text.keptOnly();
    boolean isOfResource = RESOURCE.matcher(wording).find();
    boolean isOfCluster = CLUSTER.matcher(wording).find();
    Matcher found = NUMBER.matcher(text.source).region(from, text.source.length());
    while (found.find()) {
      int start = found.start();
      String before = wording.substring(Math.max(from, start - 30), start);
      boolean isMeasure = found.group("number") == null || found.group("unit") != null;
      int suffix = Math.max(found.start("unit"), found.start("things"));
      boolean followsWording =
          start == from || text.kept.previousSetBit(start) >= Math.max(from, start - 3);
      boolean isLabeled =
          (suffix >= 0 && text.kept.get(suffix) && (isMeasure || followsWording))
              || LABEL.matcher(before).find()
              || (isMeasure && BEFORE_MEASURE.matcher(before).find())
              || (isOfResource && BOUND.matcher(before).find());
      int digits = found.end("number") - found.start("number");
      boolean isQuantity =
          isLabeled
              && digits
                  <= (isMeasure || wording.contains("byte") ? MAX_MEASURE_DIGITS : MAX_COUNT_DIGITS)
              && !text.follows(OF_ID, start);
      boolean isNodeOrTerm =
          isOfCluster
              && !isMeasure
              && ((digits <= MAX_NODE_DIGITS && NODE.matcher(before).find())
                  || (digits <= MAX_COUNT_DIGITS && TERM.matcher(before).find()));
      if ((isQuantity || isNodeOrTerm) && !text.followsSecretLabel(start)) {
        text.kept.set(start, found.end());
      }
    }
    if (ABOUT_VERSIONS.matcher(wording).find()) {
      keepVersions(text, from, wording);
    }
  }

  /** A version with fewer than three parts looks like any number, so it must follow its label. */
  private static void keepVersions(Excerpt text, int from, String wording) {
    for (Matcher found = VERSION.matcher(text.source).region(from, text.source.length());
        found.find(); ) {
      int start = found.start();
      boolean isLabeled =
          BEFORE_VERSION.matcher(wording.substring(Math.max(from, start - 30), start)).find();
      if ((found.group("patch") != null || isLabeled) && !text.followsSecretLabel(start)) {
        text.kept.set(start, found.end());
      }
    }
  }

  /** A word, or the end of a name in camel case, right before a value. */
  private static Pattern labelOf(String words) {
    return Pattern.compile(
        "(?:(?<![A-Za-z])|(?<=[a-z])(?=[A-Z]))(?i:"
            + words
            + ")(?: of| is| was)?[\\s=:(\\[]{1,3}\\z");
  }
}
