/** The configuration recipe, built on the public interfaces only. */
@NullMarked
package io.replistore.core.internal.recipes.config;

import org.jspecify.annotations.NullMarked;
