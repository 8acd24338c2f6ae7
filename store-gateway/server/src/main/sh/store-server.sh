#!/bin/sh
# The beginning of the program store-server. The rest of it is the runnable jar, which cannot give
# options to its own JVM. Those in the last line have the JVM done with compiling much sooner.
#
#   JAVA_HOME  where Java is; otherwise it is looked for on the path
#   JAVA_OPTS  further options of the JVM, split at each blank; they overrule ours

java=${JAVA_HOME:+$JAVA_HOME/bin/}java
if ! command -v "$java" >/dev/null; then
  echo "error: there is no $java: install Java 17 or later, or say in JAVA_HOME where it is" >&2
  exit 1
fi

# A shell that was given only the name has found it on the path.
self=$0
[ -f "$self" ] || self=$(command -v -- "$self")
case $self in -*) self=./$self ;; esac

# Options are split into words, but are no patterns for the names of files.
set -f
# Java takes the place of the shell, so that it gets the signals.
exec "$java" @options@ ${JAVA_OPTS:-} -jar "$self" "$@"
