/**
 * The state of a protocol at the end of a time range: links, certificates, proposals and so on. It
 * does not depend on where the range begins, since {@link Reports} also reads earlier spans.
 */
package io.meshspan.query.state;
