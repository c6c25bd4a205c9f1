/**
 * Declared hooks: reports the fields of the objects that a profile names as spans. The
 * application's threads only run {@code HookedObjects}, which takes no lock. Until one of its
 * methods is called, a built-in hook has no thread, and its YAML is not parsed.
 */
package io.meshspan.agent.evidence.hook;
