/** Leader election, built as a FIFO queue of candidates. */
@NullMarked
package io.replistore.core.recipes.election;

import org.jspecify.annotations.NullMarked;
