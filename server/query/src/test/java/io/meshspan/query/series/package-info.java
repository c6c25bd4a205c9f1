/** Tests series without spans or queries. */
package io.meshspan.query.series;
