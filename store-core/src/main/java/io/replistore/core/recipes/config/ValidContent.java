package io.replistore.core.recipes.config;

import io.replistore.api.config.ConfigVersion;

/** A configuration, and the stored values that the reader created it from. */
record ValidContent<T>(ConfigVersion<T> version, ConfigContent content) {}
