/** Pure functions between the messages of etcd's protocol and the values of the store's API. */
@NullMarked
package io.replistore.gateway.translate;

import org.jspecify.annotations.NullMarked;
