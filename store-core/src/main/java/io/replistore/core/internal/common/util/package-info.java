/** Small utilities that are independent of the store. */
@NullMarked
package io.replistore.core.internal.common.util;

import org.jspecify.annotations.NullMarked;
