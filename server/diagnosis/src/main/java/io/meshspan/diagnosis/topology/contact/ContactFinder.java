package io.meshspan.diagnosis.topology.contact;

import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.support.SpanKeys;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.store.model.Aliases;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Joins spans with their parents on other nodes, whichever arrives first. */
public final class ContactFinder {
  /** Parents that arrive more than 8 s later are not joined. */
  private static final int MAX_ROUNDS = 16;

  private static final int MAX_WAITING = 100_000;

  /** Above this many children, their counts halve in three minutes. */
  private static final int ORPHAN_SAMPLE = 1_000;

  private static final double FADING = 0.998;

  private final RecentSpans recent;
  private final Consumer<Contact> listener;
  private final Consumer<ChildSpan> onServerSpan;
  private final List<ChildSpan> arrived = new ArrayList<>();

  /** Children whose parent has not arrived, grouped by evaluation, newest first. */
  private final Deque<List<ChildSpan>> waiting = new ArrayDeque<>();

  private int tried;
  private int size;
  private double untyped;
  private double orphans;
  private long overflowedAt = NEVER;

  /**
   * Creates a finder.
   *
   * @param onServerSpan receives each server span whose parent is an untyped client span, also
   *     within one node
   */
  public ContactFinder(
      RecentSpans recent, Consumer<Contact> listener, Consumer<ChildSpan> onServerSpan) {
    this.onServerSpan = onServerSpan;
    this.recent = recent;
    this.listener = listener;
  }

  /**
   * Returns true if an untyped span is a server span with the id of its client span, as in Zipkin.
   * Only Zipkin's own formats say so. Otherwise a node is known to share ids from its first such
   * pair on.
   */
  public boolean sharesId(Span span, Node node) {
    boolean isServer = span.kind() == SpanKind.SERVER;
    if (isServer
        && span.fragment().isPresent()
        && span.fragment().get().shared() == SpanFragment.Shared.YES) {
      return true;
    }
    int twin =
        isServer || span.kind() == SpanKind.CLIENT
            ? recent.find(SpanKeys.of(span))
            : RecentSpans.MISSING;
    if (twin != RecentSpans.MISSING
        && isServer == (recent.callerWaited(twin) != Contact.NO_CALL)
        && !recent.node(twin).equals(node)) {
      (isServer ? node : recent.node(twin)).onSharedSpanId();
    }
    return isServer && node.sharesSpanIds();
  }

  public void add(Span span, Node node, ChildSpan.Type type, boolean sharesId, long now) {
    long parent;
    if (sharesId) {
      parent = SpanKeys.of(span);
    } else if (span.parent().isPresent()) {
      parent = SpanKeys.ofParent(span);
    } else if (!span.links().isEmpty()
        && (span.kind() == SpanKind.SERVER || span.kind() == SpanKind.CONSUMER)) {
      Link sender = span.links().get(0); // of a batch
      parent =
          Aliases.isAlias(sender)
              ? sender.traceId().low()
              : SpanKeys.of(sender.traceId(), sender.spanId());
    } else {
      return;
    }
    if (size + arrived.size() >= MAX_WAITING) {
      overflowedAt = now;
      return;
    }
    arrived.add(
        new ChildSpan(
            parent,
            node,
            span.traceId(),
            span.spanId(),
            span.name(),
            span.kind(),
            span.startEpochNanos(),
            span.durationNanos(),
            now,
            type,
            SpanOutcome.isFailure(span),
            !sharesId && span.parent().isEmpty()));
    untyped += type == ChildSpan.Type.UNTYPED ? 1 : 0;
  }

  /** Records that spans were dropped. A missing child is then no evidence of a lost message. */
  public void onSpansSkipped(long now) {
    overflowedAt = now;
  }

  /** Joins the latest batch. Most parents are in the same batch, and so in the CPU cache. */
  public void joinBatch() {
    arrived.subList(tried, arrived.size()).removeIf(this::join);
    tried = arrived.size();
  }

  /** Joins new children, and retries older ones with exponential backoff. */
  public void join() {
    waiting.addFirst(new ArrayList<>(arrived));
    arrived.clear();
    tried = 0;
    int round = 0;
    size = 0;
    for (List<ChildSpan> children : waiting) {
      if (Integer.bitCount(round++) <= 1) {
        recent.prefetchParents(children);
        children.removeIf(this::join);
      }
      size += children.size();
    }
    if (waiting.size() > MAX_ROUNDS) {
      orphans +=
          (double)
              waiting.removeLast().stream()
                  .filter(each -> each.type() == ChildSpan.Type.UNTYPED && !each.isLinked())
                  .count();
    }
    if (untyped > ORPHAN_SAMPLE) {
      untyped *= FADING;
      orphans *= FADING;
    }
  }

  /** Returns the share of the recent untyped child spans whose parent did not arrive in time. */
  public double orphanShare() {
    return untyped == 0 ? 0 : Math.min(1, orphans / untyped);
  }

  private boolean join(ChildSpan child) {
    int slot = recent.find(child.parent());
    if (slot == RecentSpans.MISSING) {
      return false;
    }
    boolean isServerSpan = child.kind() == SpanKind.SERVER && !child.isLinked();
    long waited = isServerSpan ? recent.callerWaited(slot) : Contact.NO_CALL;
    if (waited != Contact.NO_CALL) {
      onServerSpan.accept(child);
    }
    Node from = recent.node(slot);
    if (!from.equals(child.node()) && !from.isRetired()) {
      recent.markRemoteChild(slot);
      listener.accept(new Contact(from, child, child.start() - recent.start(slot), waited));
    }
    return true;
  }

  /** Whether no child was skipped since this time. */
  public boolean isCompleteSince(long time) {
    return overflowedAt < time;
  }
}
