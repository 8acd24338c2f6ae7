package io.replistore.spring;

import io.replistore.api.error.StoreException;

/**
 * Published when the store rejects this instance as a candidate, so that it cannot become the
 * leader. It is published once for a series of equal rejections, and not while the store is merely
 * unreachable.
 *
 * @param election the name of the election
 * @param cause an {@link io.replistore.api.error.UnavailableException}, such as for a full store,
 *     if the instance keeps retrying; after any other exception it stays out of the election
 */
public record ElectionJoinRejected(String election, StoreException cause) {}
