package io.meshspan.mesh.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.mesh.federation.GlobalModel;
import io.meshspan.mesh.learning.Vector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelFilesTest {
  @TempDir Path data;

  @Test
  void theLatestModelIsRead() {
    ModelFiles files = new ModelFiles(data.resolve("learning"));
    assertThat(files.read()).isEmpty();
    files.write(new GlobalModel(1, Vector.of(1)));
    files.write(new GlobalModel(2, Vector.of(0.1, -2)));
    assertThat(new ModelFiles(data.resolve("learning")).read())
        .contains(new GlobalModel(2, Vector.of(0.1, -2)));
    assertThat(data.resolve("learning")).isDirectoryContaining("glob:**/model");
  }

  @Test
  void aDamagedFileIsIgnored() throws IOException {
    for (String damaged : new String[] {"", "2", "2 AAAA", "x AAAAAAAAAAA=", "-1 AAAAAAAAAAA="}) {
      Files.writeString(data.resolve("model"), damaged);
      assertThat(new ModelFiles(data).read()).as("\"%s\"", damaged).isEmpty();
    }
  }

  @Test
  void writeErrorsAreNotThrown() throws IOException {
    Path file = Files.writeString(data.resolve("a-file"), "");
    new ModelFiles(file).write(new GlobalModel(1, Vector.of(1)));
    assertThat(new ModelFiles(file).read()).isEmpty();
  }
}
