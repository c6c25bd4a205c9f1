import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Says which tests a build skipped, and why, after everything that Maven says. An Ant task, which
 * runs in Maven's process: nothing else is left to print once Maven has ended.
 */
public final class SkippedTests {
  public void execute() throws IOException, XMLStreamException {
    reasons(); // loads all classes: when Maven ends, the class path of this task is closed
    Runtime.getRuntime().addShutdownHook(new Thread(SkippedTests::print));
  }

  private static void print() {
    PrintStream out =
        new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    try {
      Map<String, Integer> reasons = reasons();
      if (!reasons.isEmpty()) {
        out.println();
        out.println("Tests that were skipped, and why:");
        reasons.forEach((reason, tests) -> out.printf("%5d  %s%n", tests, reason));
      }
    } catch (IOException | XMLStreamException e) {
      out.println("Which tests were skipped could not be read from their reports: " + e);
    }
  }

  /** How many tests this build skipped, by reason. */
  private static Map<String, Integer> reasons() throws IOException, XMLStreamException {
    Path root = Path.of(System.getProperty("maven.multiModuleProjectDirectory"));
    long start = ManagementFactory.getRuntimeMXBean().getStartTime();
    List<Path> reports;
    // module/target/surefire-reports/TEST-x.xml, or one folder deeper
    try (Stream<Path> files =
        Files.find(
            root,
            5,
            (file, attributes) ->
                file.getFileName().toString().matches("TEST-.*\\.xml")
                    && attributes.lastModifiedTime().toMillis() >= start)) {
      reports = files.toList();
    }
    Map<String, Integer> reasons = new TreeMap<>();
    for (Path report : reports) {
      try (InputStream in = Files.newInputStream(report)) {
        XMLStreamReader xml = XMLInputFactory.newDefaultFactory().createXMLStreamReader(in);
        while (xml.hasNext()) {
          if (xml.next() == XMLStreamReader.START_ELEMENT && xml.getLocalName().equals("skipped")) {
            String message = xml.getAttributeValue(null, "message");
            // An assumption that failed is there with its stack trace alone.
            String reason = message == null ? xml.getElementText() : message;
            reason = reason.replaceFirst("(?s)^.*?(Assumption failed: | ==> )", "").lines().findFirst().orElse("");
            reasons.merge(reason.isBlank() ? "no reason given" : reason, 1, Integer::sum);
          }
        }
      }
    }
    return reasons;
  }
}
