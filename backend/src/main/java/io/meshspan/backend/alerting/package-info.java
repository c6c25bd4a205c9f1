/** Sends the incidents of the diagnosis to those who must hear of them. */
package io.meshspan.backend.alerting;
