/**
 * Silences: an operator's decision that some findings wake nobody for a time. A silence never
 * changes a finding. Knows findings and one file; knows no network.
 */
package io.meshspan.diagnosis.silence;
