package io.meshspan.sdk.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.common.AttributeKey;
import org.junit.jupiter.api.Test;

class AttributeLayoutTest {
  private final AttributeLayout empty = AttributeLayout.empty();

  @Test
  void spansWithTheSameNamesInTheSameOrderShareALayout() {
    AttributeLayout one =
        empty.append(AttributeKey.stringKey("a")).append(AttributeKey.longKey("b"));
    AttributeLayout other =
        empty.append(AttributeKey.stringKey("a")).append(AttributeKey.longKey("b"));

    assertThat(other).isSameAs(one);
    assertThat(empty.append(AttributeKey.longKey("b")).append(AttributeKey.stringKey("a")))
        .isNotSameAs(one);
  }

  @Test
  void layoutsOfDynamicNamesAreEvicted() {
    for (int i = 0; i < 100; i++) {
      empty.append(AttributeKey.stringKey("request." + i));
    }
    AttributeKey<String> late = AttributeKey.stringKey("request.99");

    assertThat(empty.successor(late)).isNull();
    assertThat(empty.append(late)).isNotSameAs(empty.append(late));
    assertThat(empty.append(late).key(0)).isEqualTo(late);
  }

  @Test
  void theNumberOfLayoutsIsBounded() {
    remember(empty, 4); // 16 successors of each layout would be 69,904 without a limit

    assertThat(count(empty)).isBetween(4_000, 4_200);
  }

  private static void remember(AttributeLayout layout, int depth) {
    for (int i = 0; i < 16 && depth > 0; i++) {
      remember(layout.append(key(depth, i)), depth - 1);
    }
  }

  private static int count(AttributeLayout layout) {
    return count(layout, 4);
  }

  private static int count(AttributeLayout layout, int depth) {
    int known = 0;
    for (int i = 0; i < 16 && depth > 0; i++) {
      AttributeLayout next = layout.append(key(depth, i));
      known += next == layout.append(key(depth, i)) ? 1 + count(next, depth - 1) : 0;
    }
    return known;
  }

  private static AttributeKey<String> key(int depth, int i) {
    return AttributeKey.stringKey(depth + "." + i);
  }
}
