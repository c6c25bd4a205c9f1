package io.meshspan.query.services;

import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.model.runtime.SpanActivity;
import io.meshspan.query.analysis.SelfTime;
import io.meshspan.query.analysis.UnfinishedSpans;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.search.SharedSpanIds;
import io.meshspan.query.services.FlameGraph.Frame;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds the requests of traces to a {@link FlameGraph}, until it reaches a limit. Not thread-safe.
 */
final class FlameGraphBuilder implements TraceVisitor {
  private static final int MAX_NODES = 50_000;
  private static final int MAX_DEPTH = 64;
  private static final int MAX_NAME = 200;
  private static final int MAX_ACTIVITIES = 8;

  /** Narrower frames cannot be seen. Their time stays in their parent. */
  private static final double MIN_SHARE = 0.005;

  private final OperationNames operations;
  private final Deadline deadline;
  private final Predicate<Span> isWanted;
  private final Node root = new Node(null, "", "");
  private final Node activities = new Node(null, "", "");
  private int nodes;
  private int spans;
  private int requests;
  private double unsampled;
  private double withoutStack;
  private boolean isPartial;

  private final class Node {
    final Node parent;
    final int depth;
    final String type;
    final String name;
    final Map<String, Node> children = new TreeMap<>();
    double total; // a long could overflow
    long longest;
    TraceId trace;
    SpanId span;

    Node(Node parent, String type, String name) {
      this.parent = parent;
      this.depth = parent == null ? -1 : parent.depth + 1;
      this.type = type;
      this.name = name;
    }

    /** Returns this node if the graph is too deep or too large for another. */
    Node child(String childType, String childName) {
      isPartial |= nodes >= MAX_NODES;
      if (depth >= MAX_DEPTH || isPartial) {
        return this;
      }
      String line = CodeNames.line(childName, MAX_NAME);
      return children.computeIfAbsent(
          childType + line,
          any -> {
            nodes++;
            return new Node(this, childType, line);
          });
    }

    void add(long nanos, Span from) {
      for (Node node = this; node != null && nanos > 0; node = node.parent) {
        node.total += (double) nanos;
        // Stores return traces in different orders, so the ID breaks a tie.
        if (nanos > node.longest
            || (nanos == node.longest && from.traceId().low() < node.trace.low())) {
          node.longest = nanos;
          node.trace = from.traceId();
          node.span = from.spanId();
        }
      }
    }

    Stream<Frame> descendants() {
      return children.values().stream()
          .filter(each -> each.total > MIN_SHARE * root.total)
          .sorted(Comparator.comparingDouble(each -> -each.total))
          .flatMap(each -> Stream.concat(Stream.of(each.frame()), each.descendants()));
    }

    Frame frame() {
      return new Frame(depth, type, name, (long) total, trace, span);
    }
  }

  FlameGraphBuilder(OperationNames operations, Deadline deadline, Predicate<Span> isWanted) {
    this.operations = operations;
    this.deadline = deadline;
    this.isWanted = isWanted;
  }

  @Override
  public Next onIdle() {
    isPartial |= deadline.isExpired() || spans > TrafficReader.BUDGET;
    return isPartial ? Next.STOP : Next.CONTINUE;
  }

  @Override
  public Next visit(Trace trace) {
    TraceTree tree = new TraceTree(UnfinishedSpans.resolve(SharedSpanIds.separate(trace)));
    spans += tree.size();
    Node[] nodeOf = new Node[tree.size()]; // null outside of the wanted requests
    for (int i : tree.preOrder()) {
      Span span = tree.span(i);
      int parent = tree.parent(i);
      boolean isEntry =
          parent == TraceTree.NONE
              ? span.parent().isEmpty()
              : !tree.span(parent).service().equals(span.service());
      // A request does not wait for the consumers of its messages.
      boolean isConsumer = span.kind() == SpanKind.CONSUMER;
      if (parent != TraceTree.NONE && nodeOf[parent] != null && !isConsumer) {
        nodeOf[i] =
            nodeOf[parent].child(
                "span", operations.of(span) + (isEntry ? " on " + span.service() : ""));
      } else if ((isEntry || isConsumer || span.kind() == SpanKind.SERVER)
          && isWanted.test(span)
          && !SpanFacts.isReport(span)) {
        requests++;
        nodeOf[i] = root.child("span", operations.of(span));
      }
      if (nodeOf[i] != null) {
        add(SelfTime.of(span, tree.children(i)), nodeOf[i]);
      }
    }
    return onIdle();
  }

  private void add(SelfTime time, Node node) {
    for (SelfTime.Part part : time.parts()) {
      activities.child(part.type(), part.label()).add(part.durationNanos(), time.span());
      if (part.samples().isEmpty()) {
        node.child(part.type(), part.label()).add(part.durationNanos(), time.span());
      }
      for (SelfTime.Sample sample : part.samples()) {
        SpanActivity.Type type = sample.activity().type();
        List<String> methods = methodsOf(sample.activity());
        Node caller = node;
        for (String method : methods) {
          caller = caller.child("method", method);
        }
        boolean lacksStack = methods.isEmpty() && type != SpanActivity.Type.NO_THREAD;
        withoutStack += lacksStack ? (double) sample.nanos() : 0;
        caller
            .child(type.id(), type.words() + (lacksStack ? " (no stack)" : ""))
            .add(sample.nanos(), time.span());
      }
    }
    unsampled += (double) time.unknownNanos();
    node.add(time.unknownNanos(), time.span());
  }

  /** Outermost first, and without line numbers, so that the samples of a method merge. */
  private static List<String> methodsOf(SpanActivity activity) {
    List<String> methods = new ArrayList<>();
    activity
        .stack()
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith("at "))
        .forEach(line -> methods.add(0, line.substring("at ".length()).split("\\(", 2)[0]));
    return methods.isEmpty() && !activity.function().isEmpty()
        ? List.of(activity.function())
        : methods;
  }

  FlameGraph build(long oneIn) {
    return new FlameGraph(
        requests,
        (long) root.total,
        (long) unsampled,
        (long) withoutStack,
        activities.descendants().limit(MAX_ACTIVITIES).toList(),
        root.descendants().toList(),
        oneIn,
        isPartial);
  }
}
