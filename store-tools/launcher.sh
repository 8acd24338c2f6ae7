#!/bin/sh
# The launcher of store-server and of the CLI. The runnable jar is appended to it, because a jar
# cannot pass options to its own JVM.
#
#   JAVA_HOME       the Java installation; by default, java on the PATH
#   JAVA_OPTS       additional JVM options, split at whitespace; they override the defaults
#   XDG_CACHE_HOME  holds the class-data archives, in replistore/; by default, ~/.cache

java=${JAVA_HOME:+$JAVA_HOME/bin/}java
if ! command -v "$java" >/dev/null; then
  echo "error: cannot find $java: install Java 25 or later, or set JAVA_HOME" >&2
  exit 1
fi

# Invoked by bare name, so the shell found it on the PATH.
self=$0
[ -f "$self" ] || self=$(command -v -- "$self")
case $self in /*) ;; *) self=$PWD/$self ;; esac

# Prints the JVM option that uses the class-data archive or prepares one; nothing if that is not
# possible. One run lists the classes that it loads, and the next builds the archive before it
# starts. The JVM can do both at exit, but then delays a shutdown, and writes nothing when it is
# killed.
archive_option() {
  case "${JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}" in
    *-Xshare* | *Archive* | *ClassList* | *-XX:AOT*) return ;;
  esac
  # An archive is executable code, so it must be private. Under sudo, HOME may be another user's.
  umask 077
  cache=${XDG_CACHE_HOME:-${HOME:-}/.cache}
  case $cache in *:* | [!/]*) return ;; esac
  [ -O "$cache" ] || { [ -O "${cache%/*}" ] && mkdir "$cache"; } || return
  cache=$cache/replistore
  mkdir -p "$cache" && [ -O "$cache" ] && chmod 700 "$cache" && [ -w "$cache" ] || return

  # An archive fits one JVM build, one jar and one object layout.
  set -f
  layout=
  for option in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_OPTS:-}; do
    case $option in -Xmx* | -XX:MaxRAM* | -XX:[+-]Use*) layout="$layout $option" ;; esac
  done
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS
  set +f
  key=$({ "$java" -Xinternalversion; LC_ALL=C TZ=UTC ls -Lin "$self"; echo "$layout"; } | cksum) ||
    return
  stem=$cache/@name@-${key%% *}
  find_archive

  for list in "$cache"/@name@-*.classes; do
    pid=${list%.classes}
    pid=${pid##*.}
    # In a container, each start has the same process ID.
    [ "$pid" != $$ ] && kill -0 "$pid" && continue
    # A run that only printed its help, or failed early, lacks the marker class.
    [ "$list" = "$stem.$pid.classes" ] && [ -z "$jsa" ] && grep -q '^@marker@' "$list" &&
      build_archive >/dev/null && find_archive
    rm -f "$list"
  done

  if [ -s "$jsa" ]; then
    echo "-XX:SharedArchiveFile=$jsa"
  elif [ -z "$jsa" ]; then
    echo "-XX:DumpLoadedClassList=$stem.$$.classes"
  fi
}

# Sets jsa to the usable archive, if any, and deletes the others. The name contains the size,
# because a power loss can truncate an archive, and the JVM would then print errors at each start.
find_archive() {
  jsa=
  for file in "$stem".*.jsa; do
    if [ "$file" = "$(archive_name "$file")" ] && [ ! "$self" -nt "$file" ]; then
      jsa=$file
    else
      rm -f "$file"
    fi
  done
}

archive_name() {
  [ -f "$1" ] && size=$(wc -c <"$1") && echo "$stem.$((size)).jsa"
}

build_archive() {
  work=$(mktemp -d "$stem.XXXXXX") || return
  # The last line of a killed process may be incomplete.
  sed '$d' "$list" >"$work/classes" && rm -f "$list"
  # An empty archive records a failure, so that later starts do not repeat it.
  (cd "$work" && "$java" $layout -Xshare:dump -XX:SharedClassListFile=classes \
    -XX:SharedArchiveFile=archive -cp "$self" </dev/null) || true >"$work/archive"
  mv -f "$work/archive" "$(archive_name "$work/archive")"
  rm -rf "$work"
  ls -dt "$cache"/@name@-* | sed 1,8d | while IFS= read -r old; do rm -rf "$old"; done
}

# Whether systemd waits for this server's readiness, and standard input is free to carry it.
# With PrivateDevices, that is a null device, but not the same file as /dev/null.
can_notify() {
  [ -n "${NOTIFY_SOCKET:-}" ] && [ @name@ = store-server ] && [ "${1:-}" != ctl ] &&
    [ -c /dev/stdin ] && [ ! -t 0 ] && perl -MSocket -e 1 2>/dev/null
}

archive=$(archive_option 2>/dev/null)
notify=
can_notify "$@" && notify=yes
set -- -jar "$self" "$@"
# Options are split into words, but not expanded as globs.
set -f
set -- @options@ ${JAVA_OPTS:-} "$@"
if [ -n "$archive" ]; then
  # The JVM ignores an archive with a wrong checksum. Its warning must not mix with the output.
  set -- "$archive" -XX:+VerifySharedSpaces -Xlog:all=off:stdout -Xlog:all=warning:stderr "$@"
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
