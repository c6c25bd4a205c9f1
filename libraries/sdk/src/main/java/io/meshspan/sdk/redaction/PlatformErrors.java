package io.meshspan.sdk.redaction;

import java.util.List;

/** Error texts of the operating system, the resolver and the JVM. They hold nobody's data. */
public final class PlatformErrors {
  /** Each as the platform spells it. */
  public static final List<String> PHRASES =
      List.of(
          """
      Operation not permitted|No such file or directory|No such process|Interrupted system call
      Input/output error|I/O error|No such device|No such device or address|Argument list too long
      Exec format error|Bad file descriptor|Resource temporarily unavailable|Cannot allocate memory
      Out of memory|Permission denied|Bad address|Device or resource busy|File exists|Broken pipe
      Invalid cross-device link|Not a directory|Is a directory|Invalid argument|Text file busy
      Too many open files|Too many open files in system|File too large|No space left on device
      Read-only file system|Too many links|Resource deadlock avoided|File name too long
      No locks available|Function not implemented|Directory not empty|Message too long|Bad message
      Too many levels of symbolic links|Operation not supported|Protocol family unavailable
      Address family not supported by protocol|Address already in use|Address in use|Host is down
      Cannot assign requested address|Can't assign requested address|Address not available
      Network is down|Network is unreachable|Host is unreachable|No route to host|Remote I/O error
      Software caused connection abort|Connection reset|Connection reset by peer|Connection refused
      No buffer space available|Transport endpoint is not connected|Connection timed out
      Operation timed out|Stale file handle|Structure needs cleaning|Disk quota exceeded
      Access is denied|There is not enough space on the disk|it is being used by another process
      Name or service not known|Temporary failure in name resolution|Name does not resolve|Try again
      No address associated with hostname|Non-recoverable failure in name resolution|System error
      nodename nor servname provided, or not known|No such host is known|Bind failed|Map failed
      Read timed out|Connect timed out|Socket closed|Stream closed|Stream Closed|sleep interrupted
      Java heap space|GC overhead limit exceeded|Metaspace|Compressed class space|/ by zero
      Requested array size exceeds VM limit|bytes of direct buffer memory|out of bounds for length
      unable to create native thread: possibly out of memory or process/resource limits reached
      cannot open shared object file|failed to map segment from shared object|in java.library.path
      unsafe memory access operation|current thread is not owner|Could not initialize class
      has been compiled by a more recent version of the Java Runtime|For input string|sync failed
      does not define or inherit an implementation of the resolved method|incorrect header check
      unable to find valid certification path to requested target|Received fatal alert
      Unable to resolve host|in hosts file
      """
              .split("[|\n]"));

  /** By these the diagnosis tells a lost peer, which is a symptom, from a cause. */
  private static final List<String> OF_LOST_PEERS =
      List.of("timed out", "disconnect", "Disconnect", "unreachable", "Connection closed");

  private PlatformErrors() {}

  /** The longest known error in a text, after an ellipsis if the text has more; "" if none. */
  static String in(String text) {
    String longest = longest(PHRASES, text);
    longest = longest.isEmpty() ? longest(OF_LOST_PEERS, text) : longest;
    return longest.isEmpty() || longest.equals(text) ? longest : "… " + longest;
  }

  private static String longest(List<String> phrases, String text) {
    String longest = "";
    for (String phrase : phrases) {
      if (phrase.length() > longest.length() && text.contains(phrase)) {
        longest = phrase;
      }
    }
    return longest;
  }
}
