/** The rule by which background work reports that it is not being done. */
@NullMarked
package io.replistore.core.internal.common.duty;

import org.jspecify.annotations.NullMarked;
