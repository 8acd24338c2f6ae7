/** Shared numbers: counters, sequences and countdown latches. */
@NullMarked
package io.replistore.core.internal.recipes.number;

import org.jspecify.annotations.NullMarked;
