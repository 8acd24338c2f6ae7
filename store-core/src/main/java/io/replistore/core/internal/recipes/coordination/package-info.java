/** The application's entry point to all recipes, by name, for a store or a scope of it. */
@NullMarked
package io.replistore.core.internal.recipes.coordination;

import org.jspecify.annotations.NullMarked;
