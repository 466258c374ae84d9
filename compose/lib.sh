# shellcheck shell=bash disable=SC2034,SC2154
# Shared by compose/upgrade and compose/restore, which set the variable folder to this file's folder.

healthy_within_seconds=${HEALTHY_WITHIN_SECONDS:-300}
all=(n1 n2 n3 n4 n5)

# Exported variables would override the versions in .env.
unset DLSMS_VERSION DLSMS_VERSION_N{1..5}

fail() { # exit code, text
  echo "${0##*/}: $2" >&2
  exit "$1"
}

compose_with_input() { docker compose -f "$folder/compose.yaml" "$@"; }

compose() { compose_with_input "$@" </dev/null; }
