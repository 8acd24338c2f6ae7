package io.replistore.gateway.auth;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.kv.Compare;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.ReservedKeys;
import java.util.List;
import java.util.Optional;

/** All users and roles as they were at one revision of the store. Immutable. */
public final class Users {
  static final KeyRange RANGE = KeyRange.prefix(ReservedKeys.of("auth/"));
  static final Bytes STATE = ReservedKeys.of("auth/state");
  private static final Bytes USERS = ReservedKeys.of("auth/user/");
  private static final Bytes ROLES = ReservedKeys.of("auth/role/");

  private final ViewSnapshot entries;
  private final AuthState state;
  private final long stateRevision;
  private final Revision asOf;

  /** Increases when a repair of the member has replaced the history that {@link #asOf} is from. */
  private final long epoch;

  private final AccessCache access;

  Users(ViewSnapshot entries, AccessCache access) {
    this(entries, AuthState.NEW, 0, access);
  }

  /**
   * The users in {@code entries}.
   *
   * @param before the previous state. It is kept if authentication was enabled: no gateway ever
   *     deletes it, so the keys were deleted externally, which must not disable authentication.
   */
  private Users(ViewSnapshot entries, AuthState before, long epoch, AccessCache access) {
    this.access = access;
    this.epoch = epoch;
    this.entries = entries;
    this.state =
        entries
            .get(STATE)
            .map(entry -> AuthCodec.state(entry.value()))
            .orElse(before.isOn() ? before : AuthState.NEW);
    this.stateRevision = entries.get(STATE).map(entry -> entry.modRevision().value()).orElse(0L);
    this.asOf = entries.revision();
  }

  private Users(Users base, AuthState state, long stateRevision, Revision asOf) {
    this.entries = base.entries;
    this.epoch = base.epoch;
    this.access = base.access;
    this.state = state;
    this.stateRevision = stateRevision;
    this.asOf = asOf;
  }

  /** The users in {@code snapshot}, which the view has reached after these. */
  Users followedBy(ViewSnapshot snapshot) {
    boolean isReplaced =
        snapshot.revision().isBefore(asOf)
            || (snapshot.revision().equals(asOf)
                && !snapshot.stream().toList().equals(entries.stream().toList()));
    return new Users(snapshot, state, isReplaced ? epoch + 1 : epoch, access.emptyCopy());
  }

  /** Whether these were read before {@code other}. */
  public boolean isOlderThan(Users other) {
    return epoch == other.epoch ? asOf.isBefore(other.asOf) : epoch < other.epoch;
  }

  /** With a newer state that disables auth. Only for authorizing: users and roles are outdated. */
  Users disabled(AuthState newer, long writtenAt, Revision readAt) {
    return new Users(this, newer, writtenAt, readAt);
  }

  /** The revision of the store that these users were read at. */
  public Revision asOf() {
    return asOf;
  }

  /** Whether no auth change lies between this and {@code other}: each one rewrites the state. */
  public boolean isSameAs(Users other) {
    return stateRevision == other.stateRevision && epoch == other.epoch;
  }

  /** Holds in a transaction if no auth change was committed after these users. */
  public Compare areUnchanged() {
    return Compare.modRevision(STATE).isEqualTo(stateRevision);
  }

  static Bytes userKey(String name) {
    return key(USERS, name);
  }

  static Bytes roleKey(String name) {
    return key(ROLES, name);
  }

  private static Bytes key(Bytes directory, String name) {
    try {
      return directory.concat(Bytes.utf8(name));
    } catch (InvalidArgumentException e) {
      throw EtcdStatus.NAME_INVALID.exception(); // Only JSON can encode an unpaired surrogate.
    }
  }

  /** Always true of a view that is still to read the users for the first time. */
  boolean isAsNewAs(ViewSnapshot snapshot) {
    // Not by revision: a repair can lower it, or change the content at the same one.
    return entries.equals(snapshot) || snapshot.revision().equals(Revision.ZERO);
  }

  ViewSnapshot entries() {
    return entries;
  }

  AuthState state() {
    return state;
  }

  /** The revision at which the state was written last; 0 if it never was. */
  long stateRevision() {
    return stateRevision;
  }

  /** Whether authentication is enabled although its state is missing from the store. */
  boolean isLost() {
    return isOn() && stateRevision() == 0;
  }

  /** Whether authentication is enabled. */
  public boolean isOn() {
    return state.isOn();
  }

  /** The auth revision, which grows with each change. */
  public long revision() {
    return state.revision();
  }

  public Optional<User> user(String name) {
    return entries.get(userKey(name)).map(entry -> AuthCodec.user(entry.value()));
  }

  public Optional<Role> role(String name) {
    return entries.get(roleKey(name)).map(entry -> AuthCodec.role(entry.value()));
  }

  /** The names of all users, in order. */
  public List<String> userNames() {
    return names(USERS);
  }

  /** The names of all roles, in order. */
  public List<String> roleNames() {
    return names(ROLES);
  }

  private List<String> names(Bytes prefix) {
    return entries.stream(KeyRange.prefix(prefix))
        .map(KeyValue::key)
        .map(key -> key.slice(prefix.length(), key.length()).utf8())
        .toList();
  }

  /** The permissions of the user with that name. */
  Access access(String name) {
    Access known = access.get(name);
    if (known != null) {
      return known;
    }
    return user(name)
        .map(user -> cacheAccess(name, user))
        .orElseGet(() -> Access.ofUnknownUser(name));
  }

  private Access cacheAccess(String name, User user) {
    List<Permission> permissions = permissions(user);
    Access made = Access.of(name, user, permissions);
    access.put(name, made, 1 + user.roles().size() + permissions.size());
    return made;
  }

  private List<Permission> permissions(User user) {
    return user.roles().stream()
        .flatMap(role -> role(role).stream())
        .flatMap(role -> role.permissions().stream())
        .toList();
  }
}
