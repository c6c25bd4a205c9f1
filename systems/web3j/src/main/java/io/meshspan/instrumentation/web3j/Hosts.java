package io.meshspan.instrumentation.web3j;

import java.util.regex.Pattern;

/** Masks the labels of a host name that look random. Some providers put the API key there. */
final class Hosts {
  private static final Pattern LONG_LABEL = Pattern.compile("[\\w-]{16,}");
  private static final Pattern RANDOM =
      Pattern.compile(
          "\\p{Alnum}{24}" // longer than a word
              + "|(?=\\p{Alpha}*\\d)\\p{Alnum}{16}" // shorter, with digits
              + "|\\p{XDigit}{8}(-\\p{XDigit}{4}){4}" // a UUID
              + "|^(?=.*[a-z])(?=.*[A-Z])(?=.*\\d)"); // Base64

  private Hosts() {}

  static String masked(String host) {
    return LONG_LABEL
        .matcher(host)
        .replaceAll(label -> RANDOM.matcher(label.group()).find() ? "REDACTED" : label.group());
  }
}
