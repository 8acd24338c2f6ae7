# shellcheck shell=bash disable=SC2034,SC2154 # .ci/run sets and reads the variables of the run
# The earlier releases: their jars for RollingUpgradeTest, and their own tests.

mapfile -t releases < <(awk '/^[0-9]/ { print $1 }' build/releases.txt)
latest_release=${releases[-1]}

commit_of() { awk -v version="$1" '$1 == version { print $2 }' build/releases.txt; }

# is_in_clone VERSION WHAT: otherwise reports that as not tried.
is_in_clone() {
  git cat-file -e "$(commit_of "$1")^{commit}" 2>/dev/null && return
  missing "release $1 is not in this clone, so $2 did not run"
  return 1
}

# build_release COMMIT DIRECTORY: builds the jars of a member into it. The release was checked when
# it was released, so only the main sources are compiled, without checks.
build_release() (
  source=$scratch/$1 kernel=build/shaded-raft
  shopt -u nullglob # A missing jar must fail the copy.
  mkdir -p "$source" "$2.tmp"
  git archive "$1" -- . ':(exclude,glob)**/src/test/**' | tar -x -C "$source" &&
    cd "$source" && sed -i '/-Xplugin:/d' pom.xml || exit
  # Up to 0.4.0, the kernel's libraries depend on a stand-in for jraft's parent pom. It must take
  # precedence over the published one, and stay out of the user's local repository.
  options=("${maven[@]:1}")
  [ ! -d .mvn/repo ] || options=(-B -Dmaven.repo.local.head="$source/.mvn/repo")
  ./mvnw "${options[@]}" -q package -pl store-raft -am -DskipTests -Denforcer.skip -Dspotless.check.skip \
    -Dmaven.javadoc.skip -Dmaven.source.skip -Djapicmp.skip || exit
  version=$(sed -n 's/^  <version>\(.*\)<\/version>$/\1/p' pom.xml)
  [ -d "$kernel" ] || kernel=store-raft/kernel # its place up to 0.2.0
  cp {store-{api,core,raft},"$kernel"}/target/store-*-"$version".jar "$2.tmp" && mv "$2.tmp" "$2"
)

# provide_release VERSION: adds its jars to $out/released. A commit is built only once.
provide_release() {
  local jars
  is_in_clone "$1" 'the upgrade from it' || return 0
  jars=$work/releases/$(commit_of "$1")
  mkdir -p "$work/releases" "$out/released"
  [ -d "$jars" ] || task "build-$1" build_release "${jars##*/}" "$jars" || return
  ln -s "$jars" "$out/released/$1"
}

# Sets $released to the option that enables RollingUpgradeTest, if a release has been provided.
use_releases() {
  released=()
  [ -z "$(ls "$out/released" 2>/dev/null)" ] || released=(-Dreplistore.released="$out/released")
}

# tests_of VERSION OPTION...: runs that release's tests against the packaged modules.
tests_of() {
  is_in_clone "$1" 'its tests' || return 0
  rm -f "target/compatibility/$1/verdict"
  task "tests-of-$1" .ci/compatibility --no-build "${@:2}" "$1"
  cp "target/compatibility/$1/verdict" "$out/tests-of-$1.tests" 2>/dev/null
}
