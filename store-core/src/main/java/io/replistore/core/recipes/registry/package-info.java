/** The service registry, built only on the public interfaces. */
@NullMarked
package io.replistore.core.recipes.registry;

import org.jspecify.annotations.NullMarked;
