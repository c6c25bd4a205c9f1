/** Tests the answers of language models, and change reports in a backend. */
package io.meshspan.backend.changes;
