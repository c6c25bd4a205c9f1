/** What rules conclude, as values, and the sentences that users read. */
package io.meshspan.diagnosis.verdict;
