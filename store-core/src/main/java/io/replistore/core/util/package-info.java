/** Small utilities that are independent of the store. */
@NullMarked
package io.replistore.core.util;

import org.jspecify.annotations.NullMarked;
