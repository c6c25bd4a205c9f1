/** Turns changed signals into findings: whose fault each is, what it causes, and how to say it. */
package io.meshspan.diagnosis.requests.faults;
