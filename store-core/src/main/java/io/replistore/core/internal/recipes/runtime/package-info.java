/**
 * What every recipe runs on: its {@link RecipeStore} and {@link RecipeContext}, and helpers for
 * timeouts, failure classification, retries, and waiting for changes.
 */
@NullMarked
package io.replistore.core.internal.recipes.runtime;

import org.jspecify.annotations.NullMarked;
