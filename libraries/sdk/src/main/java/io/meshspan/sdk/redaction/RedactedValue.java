package io.meshspan.sdk.redaction;

/** The replacement for a sensitive value. Thread-safe. */
interface RedactedValue {
  /** Drops attributes, and replaces the value in texts by {@code redacted}. */
  RedactedValue NOTHING =
      new RedactedValue() {
        @Override
        public boolean keepsAttributes() {
          return false;
        }

        @Override
        public String of(String value) {
          return "redacted";
        }
      };

  /** Whether the attribute is kept, with the replacement as its value. */
  boolean keepsAttributes();

  String of(String value);
}
