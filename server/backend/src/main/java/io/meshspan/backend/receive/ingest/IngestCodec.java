package io.meshspan.backend.receive.ingest;

import com.linecorp.armeria.common.AggregatedHttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import io.meshspan.backend.receive.ingest.MessageBudget.Reservation;

/** Decodes requests of a protocol and encodes the responses. */
public interface IngestCodec {
  /** Decodes a request. Invalid spans are counted in the batch. */
  DecodedBatch decode(AggregatedHttpRequest request, Reservation reservation)
      throws RejectedMessageException;

  /** The bytes of a body before its message, which do not count towards the limit. */
  default int prefixBytes() {
    return 0;
  }

  /** Responds to a stored batch, which may have rejected spans. */
  HttpResponse accepted(DecodedBatch batch);

  /** Responds to a request of which nothing was stored. */
  HttpResponse rejected(RejectedMessageException reason);

  /** Responds after an internal error. */
  HttpResponse failed(String message);
}
