/** A client with etcdctl's syntax, for machines that have only a Java runtime. */
@NullMarked
package io.replistore.server.ctl;

import org.jspecify.annotations.NullMarked;
