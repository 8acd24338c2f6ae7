package io.replistore.gateway.service.flow;

import java.time.Duration;

/**
 * The limits of a request that is still arriving.
 *
 * @param bytesMax the largest request, as protobuf
 * @param timeout how long it may take from its first byte to its last
 */
public record UploadLimits(int bytesMax, Duration timeout) {}
