package io.meshspan.store.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceInstanceTest {
  @ParameterizedTest
  @CsvSource({
    "etcd, n2, , n2",
    "etcd, etcd-0, , 0",
    "shop, e60b5528-783d-4139-8879-d438875c724a, , e60b5528",
    "apiserver, apiserver-wlv32tlttr4jl3gtroqexyxapa, , wlv32tlt",
    "stock, default.stock-7d9f8b5c4-x2x9k.stock, stock-7d9f8b5c4-x2x9k, x2x9k",
    "shop, frontend-proxy, , frontend-proxy",
    "shop, , stock-7d9f8b5c4-x2x9k, ''"
  })
  void instancesHaveShortLabels(String service, String id, String pod, String label) {
    assertThat(ServiceInstance.of(resource(service, id, pod)).label()).isEqualTo(label);
  }

  @Test
  void aProcessIsFoundByServiceInstanceOrBoth() {
    Resource member = resource("etcd", "n2", null);
    for (String name : List.of("etcd", "n2", "etcd n2")) {
      assertThat(ServiceInstance.isCalled(name, member)).as(name).isTrue();
    }
    for (String name : List.of("etcd n1", "etcd ", "n", "", "etcd n2 ")) {
      assertThat(ServiceInstance.isCalled(name, member)).as(name).isFalse();
    }
  }

  @Test
  void emptyInstanceNamesMatchNothing() {
    assertThat(ServiceInstance.isCalled("shop ", resource("shop", null, null))).isFalse();
    assertThat(ServiceInstance.isCalled("", resource("shop", null, null))).isFalse();
  }

  private static Resource resource(String service, String id, String pod) {
    List<Attribute> attributes = new ArrayList<>();
    attributes.add(Attribute.of("service.name", service));
    if (id != null) {
      attributes.add(Attribute.of("service.instance.id", id));
    }
    if (pod != null) {
      attributes.add(Attribute.of("k8s.pod.name", pod));
    }
    return new Resource(attributes);
  }
}
