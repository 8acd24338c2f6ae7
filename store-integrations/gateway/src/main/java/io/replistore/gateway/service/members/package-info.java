/**
 * What etcd clients need to know about members: their URLs, and members that have not joined yet.
 */
@NullMarked
package io.replistore.gateway.service.members;

import org.jspecify.annotations.NullMarked;
