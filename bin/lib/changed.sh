# shellcheck shell=bash disable=SC2154
# For bin/check: selects tests by what has changed. Needs lib/run.sh.

# Prints the merge base of HEAD and the remote's main branch.
landed_commit() {
  git merge-base HEAD refs/remotes/origin/HEAD 2>/dev/null || git merge-base HEAD refs/remotes/origin/main 2>/dev/null ||
    fail 2 "there is no main branch of a remote; say since which commit: --changed COMMIT"
}

# Prints the packages that have changed since a commit, and those whose tests read all sources. Prints * if a change can
# affect any package. Usage: changed_packages COMMIT
changed_packages() {
  {
    printf '%s\n' arch release
    { git diff --name-only --no-renames "$1"; git ls-files --others --exclude-standard; } | sed -En '
      s@^src/(main|test)/java/dlsms/(.+)/[^/]+$@\2@p
      s@^src/main/resources/dlsms/pages/.*@pages@p
      s@^(nginx[.]conf|compose/.*)@front@p
      s@^bin/.*@process@p
      s@^(src/.*|proto/.*|pom[.]xml)@*@p'
  } | sort -u
}

# The sources that the tests of each tag depend on.
declare -A sources_of=(
  [upgrade]="pom.xml proto src/main/resources/dlsms/projection src/test/java/dlsms/process $(echo \
    src/main/java/dlsms/{core,engine,feature/cluster,integration/projection,server})"
  [packaging]="pom.xml bin/package bin/lib/deb.sh bin/lib/run.sh package compose/image $(echo \
    src/main/java/dlsms/{cli,feature/imports,integration/sheet,server}) src/test/java/dlsms/process/PackageIT.java"
)

# Prints the name of the file that records a successful run of a tag's tests with the current sources. Fails if it can't
# tell: outside a git clone, with uncommitted changes, or if a source has moved. Usage: pass_record TAG
pass_record() {
  local paths hash
  read -r -a paths <<<"${sources_of[$1]}"
  [[ -z $(git status --porcelain -- "${paths[@]}" 2>&1) ]] || return 1
  hash=$(git rev-parse "${paths[@]/#/HEAD:}" 2>/dev/null | git hash-object --stdin) || return 1
  echo "${XDG_CACHE_HOME:-$HOME/.cache}/dlsms/passed/$1-$hash"
}
