/** Tests change reports on scripted spans. */
package io.meshspan.query.changes;
