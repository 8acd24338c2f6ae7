/** Software transactional memory, built only on the public interfaces. */
@NullMarked
package io.replistore.core.internal.recipes.stm;

import org.jspecify.annotations.NullMarked;
