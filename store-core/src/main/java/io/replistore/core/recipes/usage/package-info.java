/** Quota usage by key prefix. */
@NullMarked
package io.replistore.core.recipes.usage;

import org.jspecify.annotations.NullMarked;
