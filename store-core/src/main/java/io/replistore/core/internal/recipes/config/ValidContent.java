package io.replistore.core.internal.recipes.config;

import io.replistore.api.config.ConfigVersion;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;

/**
 * A configuration, and the stored values that the reader created it from.
 *
 * @param tracked what the reader has asked for. A listing must not run it again, because it may
 *     create the application's objects
 */
record ValidContent<T>(ConfigVersion<T> version, ConfigContent content, TrackedValues tracked) {}
