// Generated from registry/shared.yaml:8.
// Change that file, not this one.
/** Keys of attributes that several families use. */
package io.meshspan.api.attributes;
