# shellcheck shell=bash
# The version of Node.js that the pages' script tests need.

nodejs_min=26

has_nodejs() {
  local version
  version=$(node --version 2>/dev/null) && printf '%s\n' "v$nodejs_min" "$version" | sort --version-sort --check=quiet
}
