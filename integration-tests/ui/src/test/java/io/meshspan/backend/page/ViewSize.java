package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;

/**
 * What the browser transfers for a view: the compressed bodies of its document, styles and scripts.
 * The API's answers depend on the data, and are not counted.
 */
final class ViewSize {
  private static final long MAX_BYTES = 120_000;

  private ViewSize() {}

  /** The view must have been opened after {@link Chromium#clearCache}. */
  static void assertWithinLimit(Person person) {
    List<?> sizes =
        (List<?>)
            person.ask(
                """
        ['navigation', 'resource'].flatMap(type => performance.getEntriesByType(type))
          .filter(entry => !entry.name.startsWith(`${location.origin}/api/`))
          .map(entry => entry.name.startsWith(`${location.origin}/`) ? entry.encodedBodySize : 0)
        """);
    long[] bytes = sizes.stream().mapToLong(Long.class::cast).toArray();
    long total = Arrays.stream(bytes).sum();
    String address = person.address();
    System.out.printf("%d bytes in %d files: %s%n", total, bytes.length, address);

    assertThat(bytes)
        .as("0 is a file from the cache or from another server")
        .hasSizeGreaterThan(1)
        .doesNotContain(0);
    assertThat(total).as("bytes of %s", address).isLessThanOrEqualTo(MAX_BYTES);
  }
}
