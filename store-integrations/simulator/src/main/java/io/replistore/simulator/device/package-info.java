/** The simulated disks and network, and the hooks that connect Replistore and RocksDB to them. */
@NullMarked
package io.replistore.simulator.device;

import org.jspecify.annotations.NullMarked;
