package io.meshspan.backend.receive.otlp;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import java.util.Optional;

/** Caches for the repeated parts of OTLP messages. Thread-safe. */
final class OtlpInternTables {
  /** Short enough that a cached value cannot exceed the nesting limit: a level takes four bytes. */
  private static final int ATTRIBUTE_BYTES = 96;

  static final int SHORT_TEXT_BYTES = 64;

  final InternTable<Optional<Resource>> resources = new InternTable<>(512, 4_096);
  final InternTable<Optional<Scope>> scopes = new InternTable<>(512, 1_024);
  final InternTable<Attribute> attributes = new InternTable<>(16_384, ATTRIBUTE_BYTES);
  final InternTable<String> names = new InternTable<>(4_096, 64);
  final InternTable<String> texts = new InternTable<>(8_192, SHORT_TEXT_BYTES);

  /** Statements, user agents and the like. At most 12 MB. */
  final InternTable<String> longTexts = new InternTable<>(2_048, 2_048);
}
