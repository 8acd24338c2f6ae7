/**
 * Features built on the key-value API: views, namespaces, and the recipes from locks to topics.
 * They use a store only through its public interfaces, as an application does, so they work with
 * every implementation.
 *
 * <p>Each package has one job. None depends on the engine, and there are no cycles among them.
 */
@NullMarked
package io.replistore.core.internal.recipes;

import org.jspecify.annotations.NullMarked;
