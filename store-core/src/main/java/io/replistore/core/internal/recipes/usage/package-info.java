/** Quota usage by key prefix. */
@NullMarked
package io.replistore.core.internal.recipes.usage;

import org.jspecify.annotations.NullMarked;
