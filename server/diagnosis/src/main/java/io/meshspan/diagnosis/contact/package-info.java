/** Joins spans with their parents on other nodes, which shows who has heard whom, and when. */
package io.meshspan.diagnosis.contact;
