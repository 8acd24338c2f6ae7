# shellcheck shell=bash disable=SC2154 # .ci/run sets the variables of the run
# What a job reports. A job passes if it has called neither `failure` nor `missing`.

# Tasks run in parallel, so these append to files in the job's directory.
note() { printf '%s\n' "$job: $1" >>"$out/notes"; }
failure() { note "$1" && touch "$out/failed"; }

# missing TEXT: reports something that could not be tried, which only a strict run counts as a failure.
missing() { note "$1" && touch "$out/incomplete"; }

# Prints the CPU seconds for which this machine has been busy, and idle.
cpu_seconds() {
  awk '$1 == "cpu" { print int(($2 + $3 + $4 + $7 + $8) / 100), int(($5 + $6) / 100) }' /proc/stat 2>/dev/null ||
    echo 0 0
}

# read_reports TASK MODULE: adds the module's XML reports to the task's results.
read_reports() {
  local results status plugin class test reason rerun unit=() integration=()
  mkdir -p "$2/target" # A build that has failed early has not created it.
  results=$(find "$2/target" -path '*-reports/TEST-*.xml' -exec perl .ci/lib/reports.pl {} +) ||
    failure "cannot read the reports of $2"
  echo "$results" >>"$out/$1.tests"
  while IFS=$'\t' read -r status plugin class test reason; do
    if [ "$status" = failed ]; then
      failure "failed in $2: ${class##*.} $test"
      if [ "$plugin" = failsafe ]; then integration+=("${class##*.}"); else unit+=("${class##*.}"); fi
    else
      missing "skipped ${class##*.} $test: $reason"
    fi
  done < <(grep -E '^(failed|skipped)' <<<"$results")
  [ $((${#unit[@]} + ${#integration[@]})) -gt 0 ] || return 0

  rerun="./mvnw -pl $2 -am -Dtest=$(distinct "${unit[@]:-none}") -Dsurefire.failIfNoSpecifiedTests=false"
  if [ ${#integration[@]} -eq 0 ]; then
    rerun+=" test"
  else
    rerun+=" -Dit.test=$(distinct "${integration[@]}") -Dfailsafe.failIfNoSpecifiedTests=false -Poutside verify"
  fi
  note "rerun with: $rerun"
}

distinct() { printf '%s\n' "$@" | sort -u | paste -sd , -; }

# count STATUS FILE...: prints how many tests in those files have that status.
count() { cat /dev/null "${@:2}" | grep -c "^$1"; }

# costs DIRECTORY: prints the time of each task of a job, and of its slowest test classes.
costs() {
  local time
  printf '%8s %8s %7s  %s\n' 'wall s' 'CPU s' passed "tasks of ${1##*/}"
  for time in "$1"/*.time; do
    # A simulator's workers outlive their parent, so only the classes' times include them.
    cat "$time" "${time%.time}".cp[u] | awk -v name="$(basename "$time" .time)" \
      -v passed="$(count passed "${time%.time}".test[s])" '
      NR == 1 { wall = $1; cpu = $2 + $3; next }
      { classes += $2 }
      END { printf "%8d %8d %7d  %s\n", wall, (cpu > classes ? cpu : classes), passed, name }'
  done | sort -rn
  awk -F '[ \t]' '
    FILENAME ~ /cpu$/ { cpu[$1] += $2 }
    $1 == "class" { wall[$3] += $4 }
    END { for (name in wall) printf "%8d %8s %7s  %s\n", wall[name], name in cpu ? int(cpu[name]) : "-", "", name }
  ' /dev/null "$1"/*.cpu "$1"/*.tests | sort -rn >"$1/classes"
  [ -s "$1/classes" ] || return 0
  printf '%8s %8s %7s  %s\n' 'wall s' 'CPU s' '' "slowest classes; all are in ${1#"$PWD"/}/classes"
  { head -n 10 "$1/classes" && sort -k 2rn "$1/classes" | head -n 10; } | sort -u | sort -rn
}
