package io.replistore.api.kv;

import io.replistore.api.Header;
import io.replistore.api.Result;

/**
 * The result of a compaction.
 *
 * @param header the response header, whose revision is the current one; a compaction does not
 *     create a revision
 */
public record CompactResult(Header header) implements Result {}
