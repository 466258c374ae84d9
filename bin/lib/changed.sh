# shellcheck shell=bash disable=SC2154
# For bin/check: selects tests by what has changed. Needs lib/run.sh.

# Prints the merge base of HEAD and the remote's main branch.
landed_commit() {
  git merge-base HEAD refs/remotes/origin/HEAD 2>/dev/null || git merge-base HEAD refs/remotes/origin/main 2>/dev/null ||
    fail 2 "there is no main branch of a remote; say since which commit: --changed COMMIT"
}

# Prints the packages that have changed since a commit, and those whose tests read all sources. The layers of the rules
# count as one package, because their tests run through all of them. Prints * if a change can affect any package.
# Usage: changed_packages COMMIT
changed_packages() {
  {
    printf '%s\n' arch release
    { git diff --name-only --no-renames "$1"; git ls-files --others --exclude-standard; } | sed -En '
      s@^src/(main|test)/java/dlsms/core/rules/.*@core/rules@p
      s@^src/(main|test)/java/dlsms/(.+)/[^/]+$@\2@p
      s@^src/main/resources/dlsms/pages/.*@pages@p
      s@^(nginx[.]conf|compose/.*|package/chart/.*)@front@p
      s@^(bin|src/test/installation)/.*@process@p
      s@^(src/.*|proto/.*|pom[.]xml)@*@p'
  } | sort -u
}

# Succeeds if a path that matches an extended regular expression differs from the remote's main branch, or if there is
# no such branch.
has_changed() { # pattern
  local base files
  base=$(landed_commit 2>/dev/null) || return 0
  files=$(git diff --name-only --no-renames "$base" && git ls-files --others --exclude-standard) || return 0
  grep -qE "$1" <<<"$files"
}
