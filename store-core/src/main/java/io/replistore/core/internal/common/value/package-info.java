/** Values that the state machine shares with the engine and the client. */
@NullMarked
package io.replistore.core.internal.common.value;

import org.jspecify.annotations.NullMarked;
