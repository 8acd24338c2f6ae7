/** Sessions: leases that are kept alive, their dependents, and the keys attached to them. */
@NullMarked
package io.replistore.core.internal.recipes.session;

import org.jspecify.annotations.NullMarked;
