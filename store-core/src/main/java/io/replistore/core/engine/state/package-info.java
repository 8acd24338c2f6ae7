/** The local state of a member: its data, state machine, watchers and alarms. */
@NullMarked
package io.replistore.core.engine.state;

import org.jspecify.annotations.NullMarked;
