package io.replistore.api.coordination;

/**
 * The outcome of a compare-and-set.
 *
 * @param swapped whether the counter had the expected value, and was therefore set to the new one
 * @param now the current value: the new one if it was set, otherwise the one that was found
 */
public record CounterSwap(boolean swapped, CounterValue now) {}
