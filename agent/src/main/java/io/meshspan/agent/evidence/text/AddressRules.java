package io.meshspan.agent.evidence.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the addresses in a text, except those that are probably an end user's. */
record AddressRules(KnownNames names) {
  /** Linux gives clients the ports from here on, and other systems higher ones. */
  private static final int FIRST_EPHEMERAL_PORT = 32768;

  private static final Pattern SOCKET =
      Pattern.compile("([^/]*+)/(\\[.*]|[\\d.]++)(?::(\\d{1,5}))?");
  private static final Pattern PRIVATE =
      Pattern.compile(
          """
          (?x) (?:0|10|127|169\\.254|192\\.168|172\\.(?:1[6-9]|2\\d|3[01])
                  |100\\.(?:6[4-9]|[7-9]\\d|1[01]\\d|12[0-7]))\\.
             | \\[(?:f[cd]\\w\\w:|fe80:|[0:]++1?])
          """);

  /** This process has chosen the address that follows. */
  private static final Pattern OF_OWN_SOCKET =
      Pattern.compile("(?:Connect|ConnectTimeout|NoRouteToHost|Bind)Exception:");

  void apply(Excerpt text) {
    for (Matcher found = PlatformTexts.ADDRESS.matcher(text.source); found.find(); ) {
      if (text.followsSecretLabel(found.start())) {
        continue;
      }
      Matcher socket = SOCKET.matcher(found.group());
      if (!socket.matches() || OF_OWN_SOCKET.matcher(text.source).region(0, found.start()).find()) {
        text.kept.set(found.start(), found.end());
      } else if (PRIVATE.matcher(socket.group(2)).lookingAt()
          || names.contains(found.group().substring(socket.start(2)))) {
        text.kept.set(found.start() + (isClientsName(socket) ? socket.end(1) : 0), found.end());
      }
    }
  }

  /** The reverse DNS name of a workstation often has its owner's name. */
  private boolean isClientsName(Matcher socket) {
    return socket.group(3) != null
        && Integer.parseInt(socket.group(3)) >= FIRST_EPHEMERAL_PORT
        && !socket.group(1).equals("localhost")
        && !names.contains(socket.group(1));
  }
}
