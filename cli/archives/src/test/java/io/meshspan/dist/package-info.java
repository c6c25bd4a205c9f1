/** What a release is installed from, as people install it. */
package io.meshspan.dist;
