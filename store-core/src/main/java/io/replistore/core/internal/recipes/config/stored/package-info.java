/** A configuration and its history as they are stored: their values, keys and records. */
@NullMarked
package io.replistore.core.internal.recipes.config.stored;

import org.jspecify.annotations.NullMarked;
