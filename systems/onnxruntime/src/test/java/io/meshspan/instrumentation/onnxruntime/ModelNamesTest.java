package io.meshspan.instrumentation.onnxruntime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ModelNamesTest {
  @ParameterizedTest
  @CsvSource({
    "/opt/models/resnet.onnx, resnet",
    "minilm/onnx/model.onnx, minilm",
    "\\\\?\\C:\\ranker\\model.ort, ranker",
    "/models/ranker/1/model.onnx, ranker/1",
    "ranker/v2.1/onnx/model.onnx, ranker/v2.1",
    "7/model.onnx, 7",
    "./model.onnx, model",
    "https://example.org/ranker.onnx?signature=a/b, ranker",
    ", unknown"
  })
  void aPathGivesItsLastSpecificPart(String path, String name) {
    assertThat(ModelNames.of(path)).isEqualTo(name);
  }

  @Test
  void anotherModelWithTheSameNameGetsAHash() {
    assertThat(ModelNames.ofLoaded("de/encoder.onnx")).isEqualTo("encoder");
    assertThat(ModelNames.ofLoaded("fr/encoder.onnx"))
        .matches("encoder#[0-9a-f]+")
        .isEqualTo(ModelNames.ofLoaded("fr/encoder.onnx"))
        .isNotEqualTo(ModelNames.ofLoaded("it/encoder.onnx"));
    assertThat(ModelNames.ofLoaded(new byte[] {1, 2}))
        .isEqualTo(ModelNames.ofLoaded(ByteBuffer.wrap(new byte[] {1, 2})))
        .isNotEqualTo(ModelNames.ofLoaded(new byte[] {1, 3}));
  }

  @Test
  void copiesInTemporaryFoldersAreOneModel() {
    assertThat(ModelNames.ofLoaded("copy8231974650912837465/tagger.onnx"))
        .isEqualTo(ModelNames.ofLoaded("copy11029384756102938475/tagger.onnx"));
  }

  @Test
  void bytesAreNamedByTheirNumber() {
    assertThat(ModelNames.of(new byte[7])).isEqualTo("onnx-7-bytes");
    assertThat(ModelNames.of(ByteBuffer.allocate(9).position(2))).isEqualTo("onnx-7-bytes");
  }
}
