# shellcheck shell=bash disable=SC2034,SC2154 # .ci/run sets and reads the variables of the run
# The latest release: its jars for RollingUpgradeTest, and its examples and manual.

latest_release=$(awk '/^[0-9]/ { version = $1 } END { print version }' build/releases.txt)

commit_of() { awk -v version="$1" '$1 == version { print $2 }' build/releases.txt; }

# is_in_clone VERSION WHAT: otherwise reports that as not tried.
is_in_clone() {
  git cat-file -e "$(commit_of "$1")^{commit}" 2>/dev/null && return
  missing "release $1 is not in this clone, so $2 did not run"
  return 1
}

# build_release COMMIT DIRECTORY: builds the jars of a member into it, and adds their runtime libraries.
# The release was checked when it was released, so only the main sources are compiled.
build_release() (
  source=$scratch/$1
  shopt -u nullglob # A missing jar must fail the copy.
  rm -rf "$2.tmp"
  mkdir -p "$source" "$2.tmp"
  git archive "$1" -- . ':(exclude,glob)**/src/test/**' | tar -x -C "$source" && cd "$source" || exit
  ./mvnw "${maven[@]:1}" -q package dependency:build-classpath -pl store-raft -am -DskipTests -Denforcer.skip \
    -Dmaven.source.skip -Djapicmp.skip -DincludeScope=runtime -Dmdep.outputFile=target/runtime.path || exit
  version=$(sed -n 's/^  <version>\(.*\)<\/version>$/\1/p' pom.xml)
  IFS=: read -ra libraries <<<"$(cat store-raft/target/runtime.path)"
  cp store-raft/target/store-raft-"$version".jar "${libraries[@]}" "$2.tmp" && mv "$2.tmp" "$2"
)

# provide_release VERSION: makes its jars available as $out/released. A commit is built only once.
provide_release() {
  local jars
  is_in_clone "$1" 'the upgrade from it' || return 0
  jars=$work/releases/$(commit_of "$1")
  mkdir -p "$work/releases"
  [ -d "$jars" ] || task "build-$1" build_release "${jars##*/}" "$jars" || return
  ln -s "$jars" "$out/released"
}

# Sets $released to the option that enables RollingUpgradeTest, if a release has been provided.
use_releases() {
  released=()
  [ ! -d "$out/released" ] || released=(-Dreplistore.released="$out/released")
}

# compile_programs_of COMMIT: compiles its examples and manual against the packaged modules.
compile_programs_of() {
  local source=$scratch/programs-$1 jars
  mapfile -t jars < <({
    printf '%s\n' store-integrations/*/target/*.jar
    awk 1 store-{examples,integrations}/*/target/dependencies.path | tr : '\n'
  } | grep '\.jar$' | grep -vE -e '-(testkit|sources|javadoc)\.jar$' | awk '!seen[$0]++')
  mkdir -p "$source"
  git archive "$1" -- '*.java' '*.md' | tar -x -C "$source" &&
    "${JAVA_HOME:+$JAVA_HOME/bin/}java" -XX:TieredStopAtLevel=1 .ci/lib/ReleasedPrograms.java "$source" "${jars[@]}"
}

compile_released_programs() {
  is_in_clone "$latest_release" 'the compilation of its examples and manual' || return 0
  task "programs-of-$latest_release" compile_programs_of "$(commit_of "$latest_release")"
}
