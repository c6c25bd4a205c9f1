/** The settings of the diagnosis, and their parser. */
package io.meshspan.diagnosis.settings;
