/** A store without data of its own, which sends its requests to members or to etcd. */
@NullMarked
package io.replistore.client;

import org.jspecify.annotations.NullMarked;
