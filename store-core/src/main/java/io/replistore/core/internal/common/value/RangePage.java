package io.replistore.core.internal.common.value;

import io.replistore.api.KeyValue;
import java.util.List;

/**
 * The result of a range read.
 *
 * @param keyValues the entries, in the requested order
 * @param more whether the limit truncated the result
 * @param count the number of keys in the range, regardless of limit and filter
 */
public record RangePage(List<KeyValue> keyValues, boolean more, long count) {}
