/** Keys that exist as long as their process does, and are put again after a lost session. */
@NullMarked
package io.replistore.core.internal.recipes.ephemeral;

import org.jspecify.annotations.NullMarked;
