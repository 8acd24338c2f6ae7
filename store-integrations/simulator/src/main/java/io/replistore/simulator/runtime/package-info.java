/**
 * The scheduler, and the hooks through which rewritten classes reach it. The JDK's own classes call
 * them, so this package is on the boot class path and depends on nothing else.
 *
 * <p>Only one simulated thread runs at a time, so its state needs no locks. A hook that is called
 * by any other thread behaves like the original method.
 */
@NullMarked
package io.replistore.simulator.runtime;

import org.jspecify.annotations.NullMarked;
