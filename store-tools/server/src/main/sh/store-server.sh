#!/bin/sh
# The launcher of store-server. The runnable jar is appended to it, because a jar cannot pass options
# to its own JVM. The options on the last line shorten JIT warm-up considerably.
#
#   JAVA_HOME  the Java installation; by default, java on the PATH
#   JAVA_OPTS  additional JVM options, split at whitespace; they override the defaults

java=${JAVA_HOME:+$JAVA_HOME/bin/}java
if ! command -v "$java" >/dev/null; then
  echo "error: cannot find $java: install Java 17 or later, or set JAVA_HOME" >&2
  exit 1
fi

# Invoked by bare name, so the shell found it on the PATH.
self=$0
[ -f "$self" ] || self=$(command -v -- "$self")
case $self in -*) self=./$self ;; esac

# Options are split into words, but not expanded as globs.
set -f
# exec, so that the JVM receives the signals.
exec "$java" @options@ ${JAVA_OPTS:-} -jar "$self" "$@"
