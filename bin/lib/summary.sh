# shellcheck shell=bash
# For bin/check: reads the reports and logs of a test run, in the checkout's folder. Needs lib/run.sh.

progress_seconds=60
log_lines_max=200

reports() { find target -maxdepth 2 -path 'target/*-reports/TEST-*.xml' -exec cat {} +; }

# Reads Maven's output. Prints the long steps, each class that fails, and now and then how many tests have run.
show_progress() {
  local line tests=0 shown=$SECONDS
  while IFS= read -r line; do
    if [[ $line =~ Tests\ run:\ ([0-9]+),.*\ --\ in\ (.+) ]]; then
      tests=$((tests + BASH_REMATCH[1]))
      [[ $line != *' <<< '* ]] || progress "FAILED: ${BASH_REMATCH[2]}"
      ((SECONDS - shown < progress_seconds)) || { progress "$tests tests have run" && shown=$SECONDS; }
    else
      show_build_step "$line"
    fi
  done
}

# Prints the failures and the end of the log of each class that failed. If there is none, prints Maven's errors.
print_failures() {
  local report classes log
  mapfile -t classes < <(grep -ls -d skip ' <<< ' target/*-reports/*.txt | grep -v -e '-output[.]txt$')
  for report in "${classes[@]}"; do
    # Omits the stack frames of the JDK and the test frameworks.
    grep -vE '^[[:space:]]at (java[.]base/|org[.]junit[.]|net[.]jqwik[.]|org[.]apache[.]maven[.])' "$report"
    log=${report%.txt}-output.txt
    [[ ! -s $log ]] || { echo "check: the end of $log:" && tail -n "$log_lines_max" "$log"; }
  done
  [[ ${#classes[@]} -gt 0 ]] || grep -A 3 -E '\[(ERROR|WARNING)\]' target/check/tests.log | tail -n "$log_lines_max" || true
}

# A class can have tests in two tiers, so its records are added up.
print_expensive_classes() {
  [[ -s target/check/costs ]] || return 0
  awk '{ processor[$3] += $1; elapsed[$3] += $2 }
    END { for (class in processor) printf "%7.1f %7.1f  %s\n", processor[class] / 1000, elapsed[class] / 1000, class }
  ' target/check/costs | LC_ALL=C sort -rn >target/check/classes
  echo "check: the most expensive test classes, in seconds of processor time and elapsed; target/check/classes lists all"
  sed -n 1,10p target/check/classes
}

# Reads the output of `times`, and warns if the total exceeds the budget. Usage: print_processor_time BUDGET-MINUTES
print_processor_time() {
  local minutes
  minutes=$(tr 'ms,' '  .' | LC_ALL=C awk '{ total += $1 + $3 + ($2 + $4) / 60 } END { printf "%.1f", total }')
  echo "check: used $minutes minutes of processor time; the budget is $1"
  [[ ${minutes%.*} -lt $1 ]] || echo "check: WARNING: over budget; make the most expensive classes cheaper" >&2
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

# Counts the tests in JUnit's reports, and those of the pages' scripts.
print_test_count() {
  { reports; cat target/check/pages.log 2>/dev/null || true; } | awk '
    /^ *<testcase / { all++ } /^ *<skipped/ { skipped++ } /^ *<(failure|error)[ >]/ { failed++ }
    /^# pass [0-9]+$/ { all += $3 } /^# fail [0-9]+$/ { all += $3; failed += $3 }
    END { printf "check: %d passed, %d failed, %d skipped\n", all - failed - skipped, failed, skipped }'
}

# Checks the logs of the tests and their nodes for Netty's reports of leaked buffers.
has_no_leaks() {
  local leaks
  leaks=$(find target \( -name '*.log' -o -name '*-output.txt' \) -newer target/check/began \
    -exec grep -h -A 40 'LEAK: ' {} + || true)
  [[ -z $leaks ]] || { head -60 <<<"$leaks" >&2 && return 1; }
}
