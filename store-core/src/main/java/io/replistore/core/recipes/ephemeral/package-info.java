/** Keys that exist as long as their process does, and are put again after a lost session. */
@NullMarked
package io.replistore.core.recipes.ephemeral;

import org.jspecify.annotations.NullMarked;
