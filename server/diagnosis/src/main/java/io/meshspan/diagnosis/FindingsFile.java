package io.meshspan.diagnosis;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.state.StateFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Persists findings across restarts. */
public final class FindingsFile {
  private static final int VERSION = 1;

  private final StateFile file;

  /** The findings include withdrawn ones. */
  public record Content(List<Finding> findings, long savedAt) {}

  public FindingsFile(Path path) {
    this.file = new StateFile(path, VERSION, "findings");
  }

  public Optional<Content> read() {
    return file.read(
        json ->
            new Content(
                Stream.concat(
                        json.required("findings").valueStream(),
                        json.path("withdrawn").valueStream())
                    .map(FindingJson::read)
                    .toList(),
                FindingJson.nanos(json.required("savedAt"))));
  }

  public void write(List<Finding> findings, long now) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("savedAt", FindingJson.time(now));
    // Apart, since an older version would restore them as resolved.
    json.set(
        "withdrawn", FindingJson.write(findings.stream().filter(Finding::isWithdrawn).toList()));
    json.set(
        "findings", FindingJson.write(findings.stream().filter(it -> !it.isWithdrawn()).toList()));
    file.write(json);
  }
}
