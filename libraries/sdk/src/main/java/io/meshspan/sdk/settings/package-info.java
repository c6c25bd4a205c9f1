/**
 * All settings, each described once in {@link io.meshspan.sdk.settings.Settings}: parsing, {@code
 * meshspan config} and the reference page use the same description. Does not know what the settings
 * are for.
 */
package io.meshspan.sdk.settings;
