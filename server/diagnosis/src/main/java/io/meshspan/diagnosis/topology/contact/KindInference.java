package io.meshspan.diagnosis.topology.contact;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.SpanKeys;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.CallTarget;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Gives a kind to spans without one, as older Jaeger and OpenTracing clients send them. A span
 * whose parent is in another service is a server span. One whose only child is in another service
 * is a client span.
 *
 * <p>Spans of other processes may arrive seconds later, and rules must not wait for them. So a span
 * gets the kind that similar spans turned out to have.
 */
public final class KindInference {
  private static final int MAX_SPANS = 100_000;
  private static final int MAX_SHAPES = 20_000;
  private static final int MAX_CHILDREN = 64;

  /** Rules skip the spans of services with longer names. */
  private static final int MAX_NAME = 200;

  /**
   * After this time without a span that lacks a kind, nothing is remembered and nothing is done.
   */
  private static final long IDLE = 10 * MINUTE;

  private final Predicate<Span> isTyped;
  private final Runnable onUnknown;
  private final Map<Long, Relatives> spans = new LinkedHashMap<>();
  private final BoundedMap<Shape, Role> roles;
  private final Set<String> servicesWithKinds = new HashSet<>();
  private long neededAt = NEVER;

  /** What similar spans share. A proxy's client and server spans may have the same name. */
  private record Shape(String service, String name, boolean hasLocalChild) {}

  /** What is known of the spans of one shape. */
  private static final class Role {
    /** Whether the latest known parent was in another service; empty before the first. */
    Optional<Boolean> isCalled = Optional.empty();

    boolean hasRemoteChild;
    boolean hasSeveralChildren;
    long usedAt;
  }

  /** A span, or the place of one that has not arrived. */
  private static final class Relatives {
    /** Null until the span arrives. */
    String service;

    /** Null unless the span has arrived without a kind. */
    Role role;

    /** Null until the parent arrives. */
    String serviceOfParent;

    final List<Relatives> children = new ArrayList<>();

    boolean hasLocalChild() {
      return children.stream().anyMatch(each -> each.service.equals(service));
    }
  }

  /**
   * Creates an inference.
   *
   * @param onUnknown runs for each span whose kind stays unknown, since no similar span had a
   *     parent
   */
  public KindInference(Predicate<Span> isTyped, Runnable onUnknown, Runnable onDropped) {
    this.roles = new BoundedMap<>(MAX_SHAPES, each -> each.usedAt, onDropped);
    this.isTyped = isTyped;
    this.onUnknown = onUnknown;
  }

  /** Returns the batch with the inferred kinds; the same list if there is nothing to infer. */
  public List<Span> apply(List<Span> batch, long now) {
    for (int i = 0; i < batch.size() && neededAt != now; i++) {
      neededAt = lacksKind(batch.get(i)) ? now : neededAt;
    }
    if (now - neededAt > IDLE) {
      if (!spans.isEmpty()) {
        spans.clear();
      }
      return batch;
    }
    batch.stream().filter(KindInference::isExamined).forEach(this::add);
    batch.stream().filter(this::lacksKind).forEach(span -> assignRole(span, now));
    batch.stream().filter(KindInference::isExamined).forEach(this::learn);
    List<Span> result =
        batch.stream().map(span -> lacksKind(span) ? span.as(kindOf(span)) : span).toList();
    for (Iterator<Long> oldest = spans.keySet().iterator(); spans.size() > MAX_SPANS; ) {
      oldest.next();
      oldest.remove();
    }
    return result;
  }

  private boolean lacksKind(Span span) {
    return span.kind() == SpanKind.UNSPECIFIED && !isTyped.test(span) && isExamined(span);
  }

  private static boolean isExamined(Span span) {
    return span.service().length() <= MAX_NAME;
  }

  private Relatives at(long key) {
    return spans.computeIfAbsent(key, any -> new Relatives());
  }

  private void add(Span span) {
    Relatives own = at(SpanKeys.of(span));
    boolean isDuplicate = own.service != null;
    // Of two spans that share an id, the server span has the children.
    own.service = isDuplicate && span.kind() == SpanKind.CLIENT ? own.service : span.service();
    if (!isDuplicate && span.parent().isPresent()) {
      List<Relatives> siblings = at(SpanKeys.ofParent(span)).children;
      if (siblings.size() < MAX_CHILDREN) {
        siblings.add(own);
      }
    }
    boolean isServed = span.kind() == SpanKind.SERVER || span.kind() == SpanKind.CONSUMER;
    if (isServed && servicesWithKinds.size() < MAX_SHAPES) {
      servicesWithKinds.add(span.service());
    }
  }

  private void assignRole(Span span, long now) {
    Relatives own = at(SpanKeys.of(span));
    Shape shape =
        new Shape(span.service(), OperationNames.withoutIds(span.name()), own.hasLocalChild());
    own.role = roles.getOrAdd(shape, any -> new Role(), now);
    own.role.usedAt = now;
  }

  private void learn(Span span) {
    Relatives own = at(SpanKeys.of(span));
    own.children.forEach(child -> learn(own, child));
    if (span.parent().isPresent()) {
      learn(at(SpanKeys.ofParent(span)), own);
    }
  }

  private static void learn(Relatives parent, Relatives child) {
    if (parent.service == null) {
      return;
    }
    boolean isRemote = !parent.service.equals(child.service);
    child.serviceOfParent = parent.service;
    if (child.role != null) {
      child.role.isCalled = Optional.of(isRemote);
    }
    if (parent.role != null) {
      parent.role.hasRemoteChild |= isRemote;
      parent.role.hasSeveralChildren |= parent.children.size() > 1;
    }
  }

  private SpanKind kindOf(Span span) {
    Relatives own = at(SpanKeys.of(span));
    Optional<CallTarget.Type> target =
        CallTarget.of(span.as(SpanKind.CLIENT)).map(CallTarget::type);
    boolean isMessage = target.equals(Optional.of(CallTarget.Type.QUEUE));
    if (target.equals(Optional.of(CallTarget.Type.DATABASE))) {
      return SpanKind.CLIENT;
    }
    // In a service that marks its requests, the other spans are local work or jobs.
    if (!servicesWithKinds.contains(span.service())) {
      Optional<Boolean> isCalled =
          own.serviceOfParent == null
              ? own.role.isCalled
              : Optional.of(!own.serviceOfParent.equals(own.service));
      if (span.parent().isEmpty() || isCalled.orElse(false)) {
        return isMessage ? SpanKind.CONSUMER : SpanKind.SERVER;
      }
      if (isCalled.isEmpty()) {
        onUnknown.run();
        return SpanKind.UNSPECIFIED;
      }
    }
    if (own.hasLocalChild()
        || own.role.hasSeveralChildren
        || !(own.role.hasRemoteChild || target.isPresent())) {
      return SpanKind.INTERNAL;
    }
    return isMessage ? SpanKind.PRODUCER : SpanKind.CLIENT;
  }
}
