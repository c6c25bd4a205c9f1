package io.meshspan.query.protocols;

import static io.meshspan.query.protocols.StoredSpans.resource;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.query.QueryService;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeNamesTest {
  private final StoredSpans stored = new StoredSpans();

  @AfterEach
  void close() {
    stored.close();
  }

  private Span span(double second, String resource, String attributes) {
    return stored.add(second, resource(resource), "work", attributes);
  }

  private Span replica(double second, String id) {
    return span(second, "service.name=web service.instance.id=" + id, "");
  }

  private List<String> names(Span... result) {
    return names(stored.queries(), result);
  }

  private static List<String> names(QueryService queries, Span... result) {
    return Stream.of(result).map(NodeNames.of(queries, List.of(result))).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "e60b5528-1b2c-4d3e-8f40-5a6b7c8d9e0f"})
  void theOnlyReplicaHasTheNameOfItsServiceWhateverItsId(String id) {
    assertThat(names(replica(0, id))).containsExactly("web");
  }

  @Test
  void aReplicaKeepsItsLabelInAResultWithoutTheOthers() {
    Span first = replica(0, "a");
    Span second = replica(1, "b");

    assertThat(names(first, second)).containsExactly("web a", "web b");
    assertThat(names(second)).containsExactly("web b");
  }

  @Test
  void replicasThatNeverRanTogetherDifferOnlyInAResultWithBoth() {
    Span yesterday = replica(0, "a");
    Span today = replica(86_400, "b");

    assertThat(names(today)).containsExactly("web");
    assertThat(names(yesterday, today)).containsExactly("web a", "web b");
  }

  @Test
  void idsThatBeginAlikeGiveDifferentNamesThatFindTheirSpans() {
    Span first = replica(0, "01936b2e-0000-7000-8000-000000000001");
    Span second = replica(1, "01936b2e-0000-7000-8000-000000000002");

    assertThat(names(first, second)).containsExactly("web 01936b2e", "web 01936b2e…000002");
    assertThat(names(second)).containsExactly("web 01936b2e…000002");
    assertThat(Stream.of(first, second))
        .filteredOn(NodeSearch.spansOf("web 01936b2e…000002", stored.queries())::test)
        .containsExactly(second);
  }

  @Test
  void aProcessWhoseSpansNameOneMemberIsThatMember() {
    String server = "service.name=store service.instance.id=a";
    String simulator = "service.name=simulator";
    Span start = span(0, server, "mesh.node.id=store");
    span(1, server, "mesh.node.id=n0");
    Span request = span(2, server, "");
    Span lima = span(3, simulator, "mesh.node.id=lima");
    span(4, simulator, "mesh.node.id=riga");

    assertThat(names(start, request, lima, span(5, simulator, "")))
        .containsExactly("n0", "n0", "lima", "simulator");
    assertThat(NodeSearch.spansOf("n0", stored.queries()).test(request)).isTrue();
  }

  @Test
  void membersOfDifferentServicesWithOneIdAreDifferentNodes() {
    assertThat(
            names(
                span(0, "service.name=store", "mesh.node.id=n0"),
                span(1, "service.name=counter", "mesh.node.id=n0")))
        .containsExactly("n0", "counter n0");
  }

  @Test
  void aNameHasItsMeshWhereAResultHasSeveralAndThatOneWasNotChosen() {
    Span eu = span(0, "mesh.node.id=n1 service.namespace=eu", "");
    Span us = span(0, "mesh.node.id=n1 service.namespace=us", "");
    Span plain = span(0, "mesh.node.id=n1", "");

    assertThat(names(eu)).containsExactly("n1");
    assertThat(names(eu, us, plain)).containsExactly("n1@eu", "n1@us", "n1");
    assertThat(names(stored.queries().inMesh(new MeshId("eu")), eu, us, plain))
        .containsExactly("n1", "n1@us", "n1@default");
  }
}
