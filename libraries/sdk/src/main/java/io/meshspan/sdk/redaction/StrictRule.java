package io.meshspan.sdk.redaction;

/** What strict privacy sends of an attribute. The registry names the rule of each string. */
enum StrictRule {
  /** A name of the deployment's own: a node, a service or a data center. */
  KEEP,
  /** An identifier in a program or a protocol. Any other value is hashed. */
  CODE,
  HASH,
  /** A hashed topic, with the partition's number. */
  PARTITION,
  /** Meshspan's own words, such as "topic", with the names between them hashed. */
  LABEL,
  /** Only a {@linkplain PlatformErrors known error} that it contains. */
  TEXT,
  /** Only the frames and the exceptions' types. */
  STACK,
  /** A boolean, a number or a version. Any other value is hidden. */
  SETTING,
  /** Like {@link #NUMBER}, or an HTTP status as a string, as Micrometer sends it. */
  STATUS,
  /** Only a value that is a number or a boolean. */
  NUMBER,
  /** Only a member of the registry's enumeration. */
  MEMBER,
  DROP
}
