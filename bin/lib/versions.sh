# shellcheck shell=bash
# For bin/outdated: compares the versions that are pinned outside pom.xml with their newest releases.

# Each of these prints a line NAME VERSION for each pin.
pinned_packages() { sed -nE 's/^ *"([^"]+)": "([0-9][0-9.]*)",?$/\1 \2/p' src/test/pages/package.json; }

pinned_images() {
  sed -nE 's/^(FROM| *image:| *container:) +([a-z][a-z0-9/-]*):([A-Za-z0-9._-]+).*/\2 \3/p' compose/Dockerfile \
    compose/compose.yaml package/chart/values.yaml .github/workflows/*.yml
}

pinned_actions() { sed -nE 's/.*uses: ([^@ ]+)@([^ ]+).*/\1 \2/p' .github/workflows/*.yml; }

# Each of these prints the versions of a name, one to a line.
versions_of_packages() { npm view "$1" version; }

versions_of_images() {
  local name=$1 token get=(curl --fail --silent --max-time 60)
  [[ $name == */* ]] || name=library/$name
  token=$("${get[@]}" "https://auth.docker.io/token?service=registry.docker.io&scope=repository:$name:pull" |
    sed -nE 's/.*"token": *"([^"]*)".*/\1/p') &&
    "${get[@]}" --header "Authorization: Bearer $token" "https://registry-1.docker.io/v2/$name/tags/list" | tr '"' '\n'
}

versions_of_actions() { GIT_TERMINAL_PROMPT=0 git ls-remote --tags --refs "https://github.com/$1" | sed 's|.*/||'; }

# Reads versions, and prints the newest one that differs from the given one only in its numbers.
newest_like() { # version
  grep -xE "$(sed -E 's/[.]/[.]/g; s/[0-9]+/[0-9]{1,4}/g' <<<"$1")" | sort --version-sort | tail -1
}

list_outdated_pins() {
  local kind name version newest
  for kind in packages images actions; do
    echo "Outdated ${kind/packages/npm packages}:"
    while read -r name version; do
      if ! newest=$("versions_of_$kind" "$name" 2>/dev/null </dev/null | newest_like "$version"); then
        echo "  $name $version: not checked, because its versions can't be read"
      elif [[ $newest != "$version" ]]; then
        echo "  $name $version -> $newest"
      fi
    done < <("pinned_$kind" | sort -u)
  done
}
