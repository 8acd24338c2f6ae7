/** Leader election, built as a FIFO queue of candidates. */
@NullMarked
package io.replistore.core.internal.recipes.election;

import org.jspecify.annotations.NullMarked;
