/**
 * Replistore is a replicated key-value store with the data model of etcd v3, which runs inside a
 * Java application. Every use starts from a {@link io.replistore.api.ReplicatedStore}.
 *
 * <h2>Opening a store</h2>
 *
 * <p>Other modules provide the three kinds of store. Close a store when the application stops.
 *
 * <ul>
 *   <li>{@code RaftStore.open(config)}, in store-raft, opens a <b>member</b> of a cluster, which
 *       keeps a copy of the data on its disk.
 *   <li>{@code RemoteStore.open(config)}, in store-client, opens a <b>client</b>, which holds no
 *       data and sends its requests to a member's gateway, to {@code store-server} or to etcd.
 *   <li>{@code InMemoryStore.create()}, in store-core, creates an <b>in-memory store</b>, which
 *       needs neither a disk nor a network.
 * </ul>
 *
 * <h2>Common uses</h2>
 *
 * <ul>
 *   <li><b>Embedding.</b> Open a member in each instance of the application. Read and write keys
 *       with {@link io.replistore.api.kv.KeyValueStore store.kv()}, change several keys atomically
 *       with {@link io.replistore.api.kv.Txn store.txn()}, and follow changes with {@link
 *       io.replistore.api.watch.Watches store.watch()}.
 *   <li><b>Leader election.</b> {@code store.coordination().election(name).worker(handler)} runs
 *       the handler while this instance is the leader; see {@link
 *       io.replistore.api.coordination.Election}.
 *   <li><b>Replicated configuration.</b> {@code store.coordination().config(prefix, reader)} keeps
 *       a typed, validated configuration up to date; see {@link
 *       io.replistore.api.config.ConfigView}.
 *   <li><b>Unit tests.</b> Pass an in-memory store to the code under test. With JUnit, the
 *       annotation {@code ReplistoreTest} in store-junit5 opens and closes the store.
 * </ul>
 *
 * <p>{@link io.replistore.api.coordination.Coordination} also offers locks, scheduled jobs, queues
 * and other building blocks, which this API calls recipes. {@link io.replistore.api.admin.Admin}
 * inspects and repairs recipes. {@link io.replistore.api.error.StoreException} explains which
 * failures are safe to retry.
 *
 * <h2>Arguments</h2>
 *
 * <p>Keys and values are {@link io.replistore.api.Bytes}; an overload that takes a {@code String}
 * uses its UTF-8 encoding. Options are passed as a function that receives the defaults and returns
 * a changed copy, such as {@code o -> o.limit(10)}.
 */
@NullMarked
package io.replistore.api;

import org.jspecify.annotations.NullMarked;
