/** Typed key spaces, built only on the public interfaces. */
@NullMarked
package io.replistore.core.internal.recipes.keyspace;

import org.jspecify.annotations.NullMarked;
