#!/bin/sh
# The launcher of store-server and of the CLI. The runnable jar is appended to it, because a jar
# cannot pass options to its own JVM.
#
#   JAVA_HOME       the Java installation; by default, java on the PATH
#   JAVA_OPTS       additional JVM options, split at whitespace; they override the defaults
#   XDG_CACHE_HOME  holds the AOT caches, in replistore/; by default, ~/.cache

java=${JAVA_HOME:+$JAVA_HOME/bin/}java
if ! command -v "$java" >/dev/null; then
  echo "error: cannot find $java: install Java 25 or later, or set JAVA_HOME" >&2
  exit 1
fi

# Invoked by bare name, so the shell found it on the PATH.
self=$0
[ -f "$self" ] || self=$(command -v -- "$self")
case $self in /*) ;; *) self=$PWD/$self ;; esac

# Prints the options that a cache must have been created with. Fails if the user manages the cache,
# or if the JVM would reject ours, which is slower than having none.
layout_options() {
  set -f
  for option in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_OPTS:-} ${_JAVA_OPTIONS:-}; do
    case $option in
      -Xshare* | -XX:*Archive* | -XX:*ClassList* | -XX:*AOT*) return 1 ;;
      --* | @* | -agent* | -javaagent* | -Xrun* | -Xbootclasspath*) return 1 ;;
      -Dcom.sun.management* | -XX:*FlightRecord*) return 1 ;;
      -Xmx* | -XX:MaxHeapSize* | -XX:MaxRAM* | -XX:[+-]Use* | -XX:ObjectAlignment*) printf ' %s' "$option" ;;
    esac
  done
}

# Runs Java without the user's other options, which may name ports and files.
plain_java() {
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  set -f
  exec $priority "$java" $layout "$@"
}

# Prints the common start of the file names for this JVM build, this jar and this layout.
cache_stem() {
  # A cache is executable code, so it must be private. Under sudo, HOME may be another user's.
  umask 077
  home=${XDG_CACHE_HOME:-${HOME:-}/.cache}
  case $home in *[:%]* | [!/]*) return 1 ;; esac
  [ -O "$home" ] || { [ -O "${home%/*}" ] && mkdir "$home"; } || return
  home=$home/replistore
  mkdir -p "$home" && [ -O "$home" ] && chmod 700 "$home" && [ -w "$home" ] || return
  key=$({ (plain_java -Xinternalversion); LC_ALL=C TZ=UTC ls -Lin "$self"; echo "$layout"; } | cksum) &&
    echo "$home/@name@-${key%% *}"
}

# The name contains the checksum, because the JVM may crash on a damaged cache.
cache_name() {
  sum=$(cksum <"$1") && echo "$stem.${sum%% *}.aot"
}

# The JVM would run the cached classes of a jar that was overwritten. cp -p keeps the modification
# time, so ask for the change time too, where find supports it.
is_current() {
  [ ! "$self" -nt "$1" ] && [ -z "$(find -H "$self" -cnewer "$1")" ]
}

# Sets cache to the usable cache, if any, and deletes the others.
find_cache() {
  for file in "$stem".*.aot; do
    if [ -f "$file" ] && [ "$file" = "$(cache_name "$file")" ] && is_current "$file"; then
      cache=$file
    else
      rm -f "$file"
    fi
  done
  [ -n "$cache" ]
}

# Help is fast without a cache, and ctl may be a probe in the container of a running server.
may_train() {
  [ "${1:-}" != ctl ] || return
  for word; do
    case $word in -h | -help | --help | -V | -version | --version) return 1 ;; esac
  done
}

# Whether an earlier run has ended. Until then, the directory may not outlive this container.
has_run_before() {
  for file in "$stem".*.ran; do
    pid=${file%.ran}
    pid=${pid##*.}
    # In a container, each start has the same process ID.
    [ -f "$file" ] && { [ "$pid" = $$ ] || ! kill -0 "$pid"; } && return
  done
  true >"$stem.$$.ran"
  return 1
}

# Trains on a temporary store. Recording the real run would delay its shutdown by seconds.
create_cache() {
  directory=${stem%/*}
  find "$directory"/@name@-* -prune ! -name '*.aot' \( -mtime +0 -o -name '*.jsa' \) -exec rm -rf {} +
  ls -t "$directory"/@name@-*.aot | sed 1,3d | while IFS= read -r old; do rm -f "$old"; done

  # This directory is a lock. After a failure it stays, so that the next attempt waits a day.
  work=$stem.work
  mkdir "$work" || return
  child=
  priority='nice -n 19'
  trap abandon HUP TERM
  if has_memory &&
    aot_step -XX:AOTMode=record @training@ "$work/data" &&
    aot_step -XX:AOTMode=create -XX:AOTCache="$work/cache" &&
    mv -f "$work/cache" "$(cache_name "$work/cache")" && find_cache; then
    rm -rf "$work" "$stem".*.ran
  else
    rm -rf "${work:?}"/*
  fi
}

# Training needs less than 500 MiB beside the real JVM, whose native memory gets as much. The JVM
# knows the limit of its container.
has_memory() {
  (plain_java -Xlog:gc+init -version) | awk '
    function mib(size) { return size * (size ~ /T/ ? 1048576 : size ~ /G/ ? 1024 : 1) }
    /] Memory:/ { memory = mib($NF) }
    /] (Heap )?Max Capacity:/ { heap = mib($NF) }
    END { exit memory - heap < 1024 }'
}

# In the background, because the shell runs no trap while it waits for a foreground command.
# Cached adapters are machine code, which crashes on a CPU with fewer features. With the profiles of
# the training run, each start would compile the methods that load classes.
aot_step() {
  plain_java -XX:AOTConfiguration="$work/recording" -XX:SelfDestructTimer=10 \
    -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTRecordTraining \
    -XX:TieredStopAtLevel=1 -Xmn16m \
    -XX:-CreateCoredumpOnCrash -XX:ErrorFile="$work/crash" -Djava.io.tmpdir="$work" \
    -cp "$self" "$@" </dev/null &
  child=$!
  wait "$child" && child=
}

# A stopped service or a closed terminal is no failure, so the next run trains again.
abandon() {
  [ -z "$child" ] || { kill -KILL "$child" && wait "$child"; }
  rm -rf "$work"
  exit
}

# Whether systemd waits for this server's readiness, and standard input is free to carry it.
# With PrivateDevices, that is a null device, but not the same file as /dev/null.
can_notify() {
  [ -n "${NOTIFY_SOCKET:-}" ] && [ @name@ = store-server ] && [ "${1:-}" != ctl ] &&
    [ -c /dev/stdin ] && [ ! -t 0 ] && perl -MSocket -e 1 2>/dev/null
}

cache= priority= train=
if layout=$(layout_options) && stem=$(cache_stem); then
  find_cache || { may_train "$@" && has_run_before && train=yes; }
fi >/dev/null 2>&1
if [ -n "$train" ]; then
  # Detached, because this run may be a restart after a crash, or a command in an incident. The
  # caller may wait for its pipes and locks to be closed.
  (
    exec </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
    create_cache &
  )
fi
notify=
can_notify "$@" && notify=yes
set -- -jar "$self" "$@"
# Options are split into words, but not expanded as globs.
set -f
set -- @options@ ${JAVA_OPTS:-} "$@"
if [ -n "$cache" ]; then
  # If the JVM rejects the cache after all, its complaint must not mix with the output.
  set -- -XX:AOTCache="$cache" '-Xlog:aot*=off,cds*=off' "$@"
fi
# exec, so that the JVM receives the signals.
if [ -n "$notify" ]; then
  # Java cannot open a Unix datagram socket, so it inherits a connected one as standard input.
  PERL_BADLANG=0 exec perl -MSocket -e '
    my ($java, $socket) = shift;
    (my $path = $ENV{NOTIFY_SOCKET}) =~ s/^\@/\0/;
    socket($socket, AF_UNIX, SOCK_DGRAM, 0) && connect($socket, pack("S", AF_UNIX) . $path)
      && open(STDIN, "+<&", $socket) && unshift(@ARGV, "-Dreplistore.launcher.notifyOnStdin=true");
    exec { $java } $java, @ARGV or die "error: cannot run $java: $!\n"' -- "$java" "$@"
fi
exec "$java" "$@"
