/**
 * Features built on the key-value API: views, and the recipes from locks to topics. They reach a
 * store through a {@code RecipeStore} or the public interfaces, so they work on a member, on a
 * client and in a namespace.
 *
 * <p>Each package has one job. None depends on the engine, and there are no cycles among them.
 */
@NullMarked
package io.replistore.core.internal.recipes;

import org.jspecify.annotations.NullMarked;
