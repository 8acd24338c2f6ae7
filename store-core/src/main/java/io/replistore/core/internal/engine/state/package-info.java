/** The local state of a member: its data, state machine, watchers and alarms. */
@NullMarked
package io.replistore.core.internal.engine.state;

import org.jspecify.annotations.NullMarked;
