package io.meshspan.store.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProcessIdentityTest {
  private static ProcessIdentity process(String attributes) {
    return ProcessIdentity.of(
        new Resource(
            Stream.of(attributes.split(" "))
                .map(each -> each.split("=", 2))
                .map(pair -> Attribute.of(pair[0], pair[1]))
                .toList()));
  }

  @ParameterizedTest
  @CsvSource({
    "service.name=kv, default",
    "service.namespace=eu, eu",
    "deployment.environment=staging, staging",
    "service.namespace=shop k8s.cluster.name=eu deployment.environment.name=live, live/eu/shop"
  })
  void theMeshIsNamedByWhatTheResourceSets(String attributes, String name) {
    assertThat(process(attributes).mesh().name()).isEqualTo(name);
  }

  @ParameterizedTest
  @CsvSource({
    "mesh.node.id=n1 service.name=kv, mesh.node.id=n1 service.name=gateway, true",
    "mesh.node.id=n1 service.namespace=eu, mesh.node.id=n1 service.namespace=us, false",
    "k8s.pod.name=a service.instance.id=1, k8s.pod.name=a service.instance.id=2, true",
    "k8s.pod.name=db-0 k8s.namespace.name=a, k8s.pod.name=db-0 k8s.namespace.name=b, false",
    "service.instance.id=a process.pid=1, service.instance.id=a process.pid=2, true",
    "host.name=vm-1 process.pid=1, host.name=vm-2 process.pid=2, false"
  })
  void differentProcessesMayBeOneNode(String one, String other, boolean isSame) {
    assertThat(process(one)).isNotEqualTo(process(other));
    assertThat(process(one).key().equals(process(other).key())).isEqualTo(isSame);
  }

  @Test
  void anIdThatOnlySpansHaveBelongsToItsService() {
    ProcessIdentity store = process("service.name=store");

    assertThat(store.key("n0\n")).isEqualTo(store.key("n0")).isNotEqualTo(store.key());
    assertThat(store.key("n0")).isNotEqualTo(process("service.name=counter").key("n0"));
    assertThat(store.key("store")).isEqualTo(store.key());
  }

  @Test
  void idsWithACommonPrefixGetDifferentNames() {
    Set<String> names = new HashSet<>();
    for (String end : new String[] {"1000000a", "1000000b", "2000000b"}) {
      ProcessIdentity each =
          process("service.name=web service.instance.id=0069c7a9-0000-7000-8000-0000" + end);
      names.add(NodeLabels.name(each.key(), each, false, names::contains));
    }

    assertThat(names)
        .containsExactlyInAnyOrder(
            "web 0069c7a9", "web 0069c7a9…00000b", "web 0069c7a9-0000-7000-8000-00002000000b");
  }
}
