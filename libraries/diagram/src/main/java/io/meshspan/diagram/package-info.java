/** Message diagrams of spans. Internal: these classes may change in any release. */
package io.meshspan.diagram;
