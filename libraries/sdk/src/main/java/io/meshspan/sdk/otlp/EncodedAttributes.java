package io.meshspan.sdk.otlp;

/** Optional interface of {@code Attributes} that cache their encoded keys. */
public interface EncodedAttributes {
  /** The number of attributes. */
  int size();

  /** The key at this index, from 0; never empty. */
  EncodedKey encodedKey(int at);

  /** The value at this index. */
  Object value(int at);
}
