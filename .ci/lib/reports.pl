# Reads the XML reports of Surefire and Failsafe, and prints tab-separated lines:
#
#   class                  PLUGIN CLASS SECONDS
#   passed|failed|skipped  PLUGIN CLASS TEST REASON
#
# CLASS is the outermost class of the report, because a test can be inherited or nested.
use strict;
use warnings;

local $/;
while (my $xml = <>) {
  my ($plugin, $class) = $ARGV =~ m{(\w+)-reports/TEST-([\w.]+?)(?:[-\$].*)?\.xml$};
  $xml =~ s/<!\[CDATA\[.*?\]\]>//gs; # What a test has printed may look like a report.
  print "class\t$plugin\t$class\t$1\n" if $xml =~ /<testsuite [^>]*\btime="([\d.]+)"/;
  while ($xml =~ m{<testcase name="([^"]*)"[^>]*?(?:/>|>(.*?)</testcase>)}gs) {
    my ($test, $result) = ($1 || '(class)', $2 // '');
    my $status = $result =~ /<(?:failure|error)\b/ ? 'failed' : $result =~ /<skipped\b/ ? 'skipped' : 'passed';
    my ($reason) = $result =~ /<skipped [^>]*?message="([^"]*)"/;
    print join("\t", $status, $plugin, $class, $test, $reason // 'an assumption has failed'), "\n";
  }
}
