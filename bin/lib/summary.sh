# shellcheck shell=bash
# For bin/check: reads the reports and logs of a test run, in the checkout's folder.

reports() { find target -maxdepth 2 -path 'target/*-reports/TEST-*.xml' -exec cat {} +; }

print_slowest_classes() {
  echo "check: the slowest test classes in seconds; target/check/classes lists all"
  reports | sed -n 's/^<testsuite .* name="\([^"]*\)".* time="\([^"]*\)".*/\2 \1/p' | sort -rn >target/check/classes
  sed -n 1,10p target/check/classes
}

# Prints one line for each class with skipped tests and each reason.
skipped_tests() {
  reports | awk -F'"' '
    /^ *<testcase / { class = $4 }
    /^ *<skipped/ {
      reason = $1 ~ /message/ ? $2 : ""
      if (sub(/.*TestAbortedException: (Assumption failed: )?/, "")) reason = $0
      count[class (reason == "" ? "" : " (" reason ")")]++
    }
    END { for (each in count) print count[each] " of the tests in " each }' | sort -k6
}

print_test_count() {
  reports | awk '
    /^ *<testcase / { all++ } /^ *<skipped/ { skipped++ } /^ *<(failure|error)[ >]/ { failed++ }
    END { printf "check: %d passed, %d failed, %d skipped\n", all - failed - skipped, failed, skipped }'
}

# Checks the logs of the tests and their nodes for Netty's reports of leaked buffers.
has_no_leaks() {
  local leaks
  leaks=$(find target -name '*.log' -newer target/check/began -exec grep -h -A 40 'LEAK: ' {} + || true)
  [[ -z $leaks ]] || { head -60 <<<"$leaks" >&2 && return 1; }
}
