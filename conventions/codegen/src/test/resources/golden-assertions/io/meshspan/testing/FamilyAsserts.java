// Generated from registry/*.yaml.
// Change that file, not this one.
package io.meshspan.testing;

/** Entry points of the assertions on each component family. */
abstract sealed class FamilyAsserts permits SpansAssert {
  abstract SpansAssert spans();

  /** How the sea's level is measured. */
  public TideAssert tide() {
    return new TideAssert(spans());
  }
}
