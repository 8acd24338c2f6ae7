/**
 * Barriers, which block all callers until released, and double barriers, which participants enter
 * and leave together.
 */
@NullMarked
package io.replistore.core.internal.recipes.barrier;

import org.jspecify.annotations.NullMarked;
