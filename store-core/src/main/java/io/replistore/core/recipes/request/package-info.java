/**
 * Helpers for the blocking requests of recipes: timeouts, failure classification, retries, and
 * waiting for changes.
 */
@NullMarked
package io.replistore.core.recipes.request;

import org.jspecify.annotations.NullMarked;
