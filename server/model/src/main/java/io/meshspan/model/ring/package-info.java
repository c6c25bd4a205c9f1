/** What the nodes of a cluster without leaders report. The view and the diagnosis read it alike. */
package io.meshspan.model.ring;
