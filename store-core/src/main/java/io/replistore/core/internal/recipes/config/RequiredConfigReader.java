package io.replistore.core.internal.recipes.config;

import io.replistore.api.config.ConfigReader;

/**
 * The reader of a configuration that the application needs in order to start. Deleting all values
 * normally removes a configuration. If this reader rejects that, the last valid values are saved
 * and used as for any other rejected content.
 */
@FunctionalInterface
public interface RequiredConfigReader<T> extends ConfigReader<T> {}
