package io.meshspan.instrumentation.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOError;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import org.apache.cassandra.config.Config.DiskFailurePolicy;
import org.apache.cassandra.io.sstable.CorruptSSTableException;
import org.junit.jupiter.api.Test;

final class DiskErrorsTest {
  @Test
  void theInterruptsOfADrainAreNoDiskErrors() {
    assertThat(DiskErrors.ioErrorOf(new InterruptedException())).isEmpty();
    assertThat(DiskErrors.ioErrorOf(new IOError(new ClosedByInterruptException()))).isEmpty();
  }

  @Test
  void onlyAnIoErrorKeepsItsMessage() {
    assertThat(DiskErrors.ioErrorOf(new IOError(new IOException("No space left"))).orElseThrow())
        .hasMessage("No space left");
    assertThat(DiskErrors.ioErrorOf(new InternalError("key 42")).orElseThrow())
        .hasMessage("InternalError");
  }

  @Test
  void aCorruptSsTableIsAFailureIfItStopsTheNodeAndQuotesNoData() {
    Throwable corrupt = new CorruptSSTableException(new IOException("key 42"), "nb-1-Data.db");

    assertThat(DiskFailurePolicy.values())
        .filteredOn(policy -> DiskErrors.failedFile(corrupt, policy).isPresent())
        .containsExactlyInAnyOrder(DiskFailurePolicy.stop_paranoid, DiskFailurePolicy.die);
    assertThat(DiskErrors.ioErrorOf(corrupt).orElseThrow())
        .hasMessage("corrupt SSTable nb-1-Data.db");
  }

  @Test
  void aHaltForAnotherReasonIsNoDiskError() {
    assertThat(DiskErrors.failedFile(new InternalError(), DiskFailurePolicy.die)).isEmpty();
  }

  @Test
  void theFileIsTakenFromTheDescriptionOfItsReader() {
    String reader =
        "RandomAccessReader:CompressedChunkReader.Standard(/data/k/t/nb-2-big-Data.db - LZ4Compressor, chunk length 16384)";

    assertThat(
            DiskErrors.failedFile(
                new CorruptSSTableException(new IOException(), reader),
                DiskFailurePolicy.stop_paranoid))
        .contains("/data/k/t/nb-2-big-Data.db");
  }
}
