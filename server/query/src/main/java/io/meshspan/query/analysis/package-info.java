/** What single traces say: their critical path, and how two differ. */
package io.meshspan.query.analysis;
