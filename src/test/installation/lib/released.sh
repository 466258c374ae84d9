# shellcheck shell=bash disable=SC2154
# For the checks that upgrade from the previous release, which is PREVIOUS in ReleasedVersion.java.

released_commit() {
  local versions=$home/src/test/java/dlsms/process/ReleasedVersion.java name
  name=$(sed -n 's/.* PREVIOUS = \([A-Z_]*\);$/\1/p' "$versions")
  grep -F " $name(\"" "$versions" | grep -oE '\b[0-9a-f]{40}\b'
}

# extract_released FOLDER [PATH...]: copies the files of the previous release into the folder.
extract_released() {
  mkdir -p "$1"
  git -C "$home" archive "$(released_commit)" "${@:2}" | tar -x -C "$1"
}

# level_of TOOL...: prints the cluster's level, if it is the newest that each node knows. TOOL runs dlsms.
level_of() {
  "$@" upgrade status | awk 'NR > 1 { if ($3 != $4) behind = 1; level = $3 } END { if (behind || NR < 2) exit 1
    print level }'
}

# upgrade_under_load STEPS TOOL...: runs the function STEPS, between the first and the last step of upgrading.md.
upgrade_under_load() { under_load upgrade_as_documented "$@"; }

upgrade_as_documented() {
  local before report
  before=$(level_of "${@:2}") || wrong "the previous release is not at its level"
  "$1"
  await "the level rises" level_of "${@:2}"
  report=$("${@:2}" doctor 2>&1) || wrong "the doctor finds a problem after the upgrade: $report"
  say "the previous release was upgraded from level $before to level $(level_of "${@:2}")"
}
