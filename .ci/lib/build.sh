# shellcheck shell=bash disable=SC2154 # .ci/run sets the variables of the run
# Builds all modules once, and then tests them side by side. In one reactor, Maven would start a
# module only after the tests of its dependencies, which leaves a CPU idle for much of the time.

# Each module's Maven takes the others from this repository. It precedes the user's, which may have
# an older build of this version, and stays unchanged. Several processes download into it at once.
maven=(./mvnw -B -Dmaven.repo.local.head="$work/repository"
  -Daether.syncContext.named.factory=file-lock -Daether.syncContext.named.nameMapper=file-gav)

# These take longest, so they start first, and the small modules fill the gaps at the end.
slowest=(store-integrations/simulator store-raft store-integrations/spring-boot-starter store-core
  store-integrations/gateway store-tools/server store-examples/kubernetes store-examples/spring
  store-integrations/client build/it store-tools/cli store-examples/advanced store-examples/basic)

# Huge pages save a JVM about a tenth of its CPU time in a virtual machine. In this mode, Linux
# provides them only on request.
if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then
  export HUGE_PAGES=-XX:+UseTransparentHugePages
  export MAVEN_OPTS="$HUGE_PAGES ${MAVEN_OPTS:-}"
  maven+=(-Dtest.jvm.pages="$HUGE_PAGES")
fi

# Prints each module that has tests.
tested_modules() {
  local module
  for module in "${slowest[@]}" $(find ./* \( -name src -o -name target \) -prune -o -name pom.xml -printf '%h\n' | cut -c 3-); do
    [ ! -d "$module/src/test" ] || echo "$module"
  done | awk '!seen[$0]++'
}

# has_text MODULE TEXT: whether its sources contain that text.
has_text() { grep -rqF --include='*.java' "$2" "$1/src"; }

has_tagged_tests() { has_text "$1" '@Needs' || has_text "$1" '@Tag('; }

has_integration_tests() { [ -n "$(find "$1/src/test" -name '*IT.java')" ]; }

# has_outside_tests MODULE: whether the profile `outside` may add tests that have no tag.
has_outside_tests() { has_integration_tests "$1" || [ -d "$1/src/browser" ]; }

# modules_with TEXT: prints the modules whose tests contain that text.
modules_with() {
  local module
  for module in $(tested_modules); do
    ! has_text "$module" "$1" || echo "$module"
  done
}

# task NAME COMMAND...: runs the command with a log of its own, and fails the job if the command fails.
task() {
  local name=${1##*/} code TIMEFORMAT='%0R %0U %0S'
  { time "${@:2}" >"$out/$name.log" 2>&1; } 2>"$out/$name.time"
  code=$?
  if [ "$code" -eq 0 ]; then
    echo "[$SECONDS s] $job: $1 is done"
  else
    failure "$1 has FAILED; see ${out#"$PWD"/}/$name.log"
    printf '%s\n' "[$SECONDS s] $job: $1 has FAILED" "$(tail -n 150 "$out/$name.log")"
  fi
  return "$code"
}

# Waits until fewer than $lanes background tasks run. Most modules have several test JVMs, some of
# which wait for timers, so one lane more than CPUs keeps those busy.
lanes=$(($(getconf _NPROCESSORS_ONLN) + 1))
await_lane() {
  while [ "$(jobs -rp | wc -l)" -ge "$lanes" ]; do wait -n; done
}

# Maven does not recompile for another compiler or other options, and so would skip their checks.
delete_build_output() {
  find . \( -path ./target -o -path '*/target/cache' \) -prune -o \
    -path './*/target/*' \( -name '*classes' -o -name '*.jar' \) -prune -exec rm -r {} +
}

# package OPTION...: builds and installs all modules, unless this command has already done so for this tree.
package() {
  [ "$(cat "$scratch/packaged" 2>/dev/null)" != "tree $record" ] || return 0
  rm -f "$scratch/packaged"
  delete_build_output
  rm -rf "$work/repository/io/replistore"
  task package "${maven[@]}" --fail-at-end install dependency:build-classpath -DskipTests \
    -Dmdep.outputFile=target/dependencies.path "$@" || return
  echo "tree $record" >"$scratch/packaged"
}

# Only this build is long enough for the optimizing JIT to pay off. With little inlining, the
# JIT itself costs less.
package_with_checks() {
  rm -f "$scratch/packaged"
  local jit='-XX:TieredStopAtLevel=4 -XX:FreqInlineSize=70 -XX:InlineSmallCode=800 -XX:MaxInlineLevel=8'
  MAVEN_OPTS="$jit ${MAVEN_OPTS:-}" package -Poutside
}

# The same classes and jars, without the time for the static checks.
package_without_checks() {
  package -Poutside -Derrorprone.main= -Derrorprone.tests= -Dformat.phase=none -Dmaven.javadoc.skip
}

# goals_of MODULE: prints the goals that run its tests. A phase would repeat the packaging.
goals_of() {
  if [ "$1" = build/it ]; then
    echo verify # It has no jar, and prepares its projects in earlier phases.
    return
  fi
  echo surefire:test
  # The jar is up to date, so its goal only tells Failsafe where it is.
  ! has_integration_tests "$1" || echo jar:jar@default-jar failsafe:integration-test failsafe:verify
}

# test_module MODULE OPTION...: runs the tests of a module that has been packaged, or else $goals.
goals=
test_module() {
  rm -rf "$1"/target/*-reports
  # shellcheck disable=SC2046,SC2086 # they are several words
  task "$1" "${maven[@]}" -pl "$1" ${goals:-$(goals_of "$1")} -Dtest.cpu.file="$out/${1##*/}.cpu" "${@:2}"
  read_reports "${1##*/}" "$1"
}

# test_modules 'MODULE...' OPTION...: starts their tests in the background.
test_modules() {
  local module
  for module in $1; do
    await_lane
    test_module "$module" "${@:2}" &
  done
}
