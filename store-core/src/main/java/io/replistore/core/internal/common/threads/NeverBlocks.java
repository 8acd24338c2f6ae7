package io.replistore.core.internal.common.threads;

/**
 * Marks one of the library's own listeners, which is called on a thread that the application cannot
 * block.
 */
public interface NeverBlocks {}
