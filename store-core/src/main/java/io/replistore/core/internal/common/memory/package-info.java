/** The memory budget of a store, and the accounting against its rows. Internal. */
@NullMarked
package io.replistore.core.internal.common.memory;

import org.jspecify.annotations.NullMarked;
