/** The convention registry, and renamed attributes in it. */
package io.meshspan.query.names;
