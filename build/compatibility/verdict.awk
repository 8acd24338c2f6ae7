# Compares the results of RunTests with a release's file, which is the first input; see README.md.
# With -v partial=1, only some classes have run, so absent tests are no failure.
# The file that -v verdict names gets a line per result, which .ci/run counts.
function fail(text) {
  print text
  print "failed" >verdict
  failures++
}

FILENAME == ARGV[1] {
  if (NF == 0) reason = ""
  else if ($1 == "#") reason = $2
  else if ($1 == "minimum") minimum[$2] = $3
  else if ($1 == "fails" || $1 == "skip") {
    excluded[$2] = $1
    if (reason == "") fail("the exclusion of " $2 " has no reason: add a comment above it")
  } else if ($1 !~ /^(omit|copy)$/) fail(FILENAME " has an unknown line: " $0)
  next
}

$2 in excluded {
  selected[$2]
  if ($1 == "FAILED") failed[$2]
  next
}

$1 == "FAILED" { fail($0) }

$1 == "SUCCESSFUL" {
  module = FILENAME
  gsub(/.*\/results\/|\/[^\/]*$/, "", module)
  passed[module]++
  total++
  print "passed" >verdict
}

END {
  for (test in excluded) {
    if (!(test in selected)) {
      if (!partial) fail("stale exclusion: " test " is not among the selected tests")
    } else if (excluded[test] == "fails" && !(test in failed)) fail("stale exclusion: " test " passes")
  }
  for (module in passed) {
    print module ": " passed[module] " passed"
    if (!(module in minimum)) fail(module " has no minimum in " ARGV[1])
  }
  for (module in minimum) {
    if (!partial && passed[module] + 0 < minimum[module] + 0) {
      fail("too few tests: " passed[module] + 0 " of " module " passed, but the minimum is " minimum[module])
    }
  }
  if (!total) fail("no test passed")
  printf "%d passed, %d failed\n", total, failures
  exit (failures > 0)
}
