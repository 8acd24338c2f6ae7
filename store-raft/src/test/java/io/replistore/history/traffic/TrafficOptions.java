package io.replistore.history.traffic;

import java.time.Duration;

/**
 * Options of the clients.
 *
 * @param seed determines their random choices
 * @param timeout of each request
 * @param pause the mean time between two requests of a client
 * @param leaseTtl the minimum TTL of leases
 */
public record TrafficOptions(long seed, Duration timeout, Duration pause, Duration leaseTtl) {}
