/** The service registry, built only on the public interfaces. */
@NullMarked
package io.replistore.core.internal.recipes.registry;

import org.jspecify.annotations.NullMarked;
