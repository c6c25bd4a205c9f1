package io.meshspan.backend.page;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Saving traces on the page of one backend, and opening them on that of another. */
@ExtendWith(OpenPage.class)
@Tag("browser")
class FilesPageTest {
  private final Chromium chromium;

  @TempDir Path folder;

  FilesPageTest(Chromium chromium) {
    this.chromium = chromium;
  }

  private Path saved() {
    try (PageUnderTest page = PageUnderTest.ofNothing()) {
      RecordedFaults.sendTo(page.backend());
      chromium
          .driver()
          .executeCdpCommand(
              "Browser.setDownloadBehavior",
              Map.of("behavior", "allow", "downloadPath", folder.toString()));
      Person person = new Person(page::url, chromium);
      person.resetsBrowser();
      person.opens("/traces?live=off&minDuration=400ms&operation=PUT+/orders");
      person.sees("20 traces");
      person.clicks("button[title^=Save]");
      Path file = folder.resolve("traces.jsonl");
      await()
          .atMost(Duration.ofSeconds(20))
          .until(() -> Files.exists(file) && Files.readAllLines(file).size() == 20);
      return file;
    }
  }

  @Test
  void savedTracesOpenElsewhereAndAreNotStored() throws IOException {
    Path file = saved();
    try (PageUnderTest page = PageUnderTest.ofNothing()) {
      Person person = new Person(page::url, chromium);
      person.opens("/traces");
      person.opensFile(file);
      person.sees("20 traces");
      person.clicks("a.root");
      person.sees("Critical path, 404 ms");
      person.sees("From traces.jsonl");
      person.does("all(document, 'button').find(each => each.innerText === 'Compare').click()");
      person.sees("The baseline is typical of PUT /orders");
      person.clicks("th a");
      person.sees("Critical path, 40");
      person.clicks("a[href^='/traces']");
      person.sees("No spans received yet");
      person.clicks("strong a");
      person.sees("20 traces");
      person.types("[name=query-line]", "{ span.raft.commit.index = 270 }");
      person.sees("1 trace");
      person.hasNoComplaintFromTheBrowser();

      Files.writeString(file, Files.readAllLines(file).get(0) + "\n{");
      person.opensFile(file);
      person.sees("The file was not read to its end");

      person.opens("/traces?file=traces.jsonl");
      person.sees("The file is no longer open");
      person.clicks("strong + button");
      person.sees("No spans received yet");
    }
  }
}
