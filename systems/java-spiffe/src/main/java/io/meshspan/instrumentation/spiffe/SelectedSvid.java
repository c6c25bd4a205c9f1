package io.meshspan.instrumentation.spiffe;

import io.spiffe.svid.x509svid.X509Svid;
import io.spiffe.svid.x509svid.X509SvidSource;
import io.spiffe.workloadapi.Watcher;
import io.spiffe.workloadapi.X509Context;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Optional;

/**
 * Finds out which SVID a source uses if the Workload API returns several. The source does not
 * report it, so it is found by reflection, through its watcher.
 */
final class SelectedSvid {
  private SelectedSvid() {}

  /** The SVID that the watcher's source uses; the default one if unknown. */
  static X509Svid of(X509Context update, Watcher<X509Context> watcher) {
    return update.getX509Svids().size() == 1
        ? update.getDefaultSvid()
        : source(watcher)
            .flatMap(SelectedSvid::current)
            .filter(update.getX509Svids()::contains)
            .orElseGet(update::getDefaultSvid);
  }

  private static Optional<X509Svid> current(X509SvidSource source) {
    try {
      return Optional.ofNullable(source.getX509Svid());
    } catch (IllegalStateException e) { // closed, or not initialized
      return Optional.empty();
    }
  }

  /** java-spiffe's watcher is an inner class of its source. */
  private static Optional<X509SvidSource> source(Watcher<X509Context> watcher) {
    return Arrays.stream(watcher.getClass().getDeclaredFields())
        .filter(field -> X509SvidSource.class.isAssignableFrom(field.getType()))
        .findFirst()
        .flatMap(field -> fieldValue(field, watcher));
  }

  private static Optional<X509SvidSource> fieldValue(Field field, Watcher<X509Context> watcher) {
    try {
      field.setAccessible(true);
      return Optional.ofNullable((X509SvidSource) field.get(watcher));
    } catch (IllegalAccessException | RuntimeException e) { // a closed module
      return Optional.empty();
    }
  }
}
