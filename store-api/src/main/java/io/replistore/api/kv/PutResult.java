package io.replistore.api.kv;

import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * The result of a put.
 *
 * @param header the response header, whose revision is that of the put
 * @param previous the entry before the put; null if it did not exist or was not requested
 */
public record PutResult(Header header, @Nullable KeyValue previous) implements OpResult {}
