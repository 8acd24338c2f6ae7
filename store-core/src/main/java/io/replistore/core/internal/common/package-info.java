/** Helpers that every group may use, also on a client. They depend on no other group. */
@NullMarked
package io.replistore.core.internal.common;

import org.jspecify.annotations.NullMarked;
