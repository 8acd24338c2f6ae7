/** Pure conversions between the API's values and etcd's messages. */
@NullMarked
package io.replistore.client.internal.wire;

import org.jspecify.annotations.NullMarked;
