package io.meshspan.store.memtable;

import io.meshspan.store.bytes.SpanDetailsReader;
import io.meshspan.store.bytes.SpanDetailsWriter;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.Status;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encodes the parts of a span that have no column. A string that repeats is stored once. One
 * writer, many readers.
 */
final class RowCodec extends SpanDetailsWriter {
  private static final int MAX_SHARED = 1 << 14;
  private static final int CANDIDATE_BITS = 13;

  private final ValueTable<String> shared = new ValueTable<>();
  private final int[] candidates = new int[1 << CANDIDATE_BITS]; // hashes, in pairs
  private long sharedCharacters;

  RowCodec() {
    super(1_024);
  }

  /** Replaces the buffer's content. Returns the size that it would have without shared strings. */
  long encode(Span span) {
    clear();
    sharedCharacters = 0;
    details(span);
    int8(SpanFragment.codeOf(span));
    List<Long> merged = span.fragment().map(SpanFragment::merged).orElse(List.of());
    varint(merged.size());
    for (int i = 0; i < merged.size(); i++) {
      int64(merged.get(i));
    }
    return size() + sharedCharacters;
  }

  @Override
  protected void string(String text) {
    int number = shared.find(text);
    if (number < 0 && shared.size() < MAX_SHARED && repeats(text)) {
      number = shared.add(text);
    }
    if (number < 0) {
      literal(text);
    } else {
      varint(number + 1L);
      sharedCharacters += text.length();
    }
  }

  /** Each slot remembers two strings, or two that alternate in it would never be shared. */
  private boolean repeats(String text) {
    int hash = text.hashCode();
    int slot = ((hash * 0x9E3779B9) >>> (Integer.SIZE - CANDIDATE_BITS)) & ~1;
    boolean wasSeen = candidates[slot] == hash || candidates[slot + 1] == hash;
    candidates[slot + 1] = candidates[slot];
    candidates[slot] = hash;
    return wasSeen;
  }

  Span decode(ByteBuffer details, SpanBuilder columns, Status.Code status) {
    return new Reader(details).span(columns, status);
  }

  private final class Reader extends SpanDetailsReader {
    Reader(ByteBuffer details) {
      super(details);
    }

    Span span(SpanBuilder columns, Status.Code status) {
      return details(columns, status)
          .fragment(SpanFragment.ofCode(int8(), list(this::int64)))
          .build();
    }

    @Override
    protected String string() {
      int reference = (int) varint();
      return reference == 0 ? literal() : shared.get(reference - 1);
    }
  }
}
