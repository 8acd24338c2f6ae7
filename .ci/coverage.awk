# Turns JaCoCo's XML report into the text of .ci/coverage. A record is one tag, and the even fields
# are the values of its attributes.
BEGIN {
  RS = "<"
  FS = "\""
  sorted = "LC_ALL=C sort"
}

/^class / {
  class = substr($2, length("io/replistore/") + 1)
  gsub("/", ".", class)
  never = partly = ""
  # The simulator replaces TCP, TLS and gRPC.
  is_counted = class !~ /\.(tcp|tls)\.|\.Grpc|\.ClientTls/
}
/^sourcefile / { is_counted = 0 }
!is_counted { next }

/^method / {
  method = $2
  sub(/^&lt;init&gt;$/, "new", method)
  sub(/^&lt;clinit&gt;$/, "static", method)
  method = method ":" $6
}
/^\/method>/ { method = "" }

# $2 is the counter's type, $4 what was missed, and $6 what was covered.
/^counter / && method != "" && $2 == "LINE" && $4 > 0 {
  if ($6 == 0) never = never " " method
  else partly = partly " " method "(" $4 ")"
}
/^counter / && method == "" {
  add("all")
  add(area())
  if (class ~ /^raft\.internal\.control\./) add("control plane")
  if (class ~ /^client\.internal\.route\./) add("client's routing")
}

/^\/class>/ {
  if (never != "") unreached[area()] = unreached[area()] class " never:" never "\n"
  if (partly != "") unreached[area()] = unreached[area()] class " partly:" partly "\n"
  is_counted = 0
}

END {
  print "Methods that no seed has run (never), or not all of (partly), as name:first line(lines missed)."
  count = split("store-raft,engine,recipes,client", names, ",")
  for (i = 1; i <= count; i++) {
    print "\n== not run: " names[i]
    fflush()
    printf "%s", unreached[names[i]] | sorted
    close(sorted)
  }
  print "\n== coverage, without TCP, TLS and gRPC"
  count = split("store-raft,control plane,engine,recipes,client,client's routing,all", names, ",")
  for (i = 1; i <= count; i++) {
    printf "%-17s %s branches, %s lines\n", names[i], share(names[i], "BRANCH"), share(names[i], "LINE")
  }
}

function area() {
  if (class ~ /^raft\./) return "store-raft"
  if (class ~ /^client\./) return "client"
  return class ~ /^core\.internal\.recipes\./ ? "recipes" : "engine"
}

function add(name) {
  total[name, $2] += $4 + $6
  covered[name, $2] += $6
}

function share(name, type,    all) {
  all = total[name, type]
  return sprintf("%5.1f %% of %5d", all ? 100 * covered[name, type] / all : 0, all)
}
