/**
 * Sessions: leases that are kept alive, their dependents, and the keys attached to them. Also has
 * {@link RecipeLoop}, which runs a long-lived recipe, and {@link RecipeKind}, which says where each
 * kind of recipe has its keys.
 */
@NullMarked
package io.replistore.core.internal.recipes.session;

import org.jspecify.annotations.NullMarked;
