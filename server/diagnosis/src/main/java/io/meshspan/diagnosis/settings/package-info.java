/** What an operator can set. */
package io.meshspan.diagnosis.settings;
