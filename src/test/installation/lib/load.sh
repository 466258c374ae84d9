# shellcheck shell=bash disable=SC2154
# For the checks of the installation guides: a program that keeps reserving seat 1 through the site, and afterwards
# looks for every reservation that was acknowledged. Needs lib/guides.sh and lib/defaults.sh.

# prepare_load OPERATOR-TOKEN FOLDER: creates the program's key, and its files in the folder.
prepare_load() {
  load_folder=$2
  mkdir -p "$load_folder"
  : >"$load_folder/acknowledged"
  : >"$load_folder/retried"
  # The load makes more reservations than a student can hold, so its key has the rights of staff.
  load_key=$(answer_to "$1" /v1/apiKeys '{"name":"load","role":"STAFF"}' | field token)
  first_hour=$(date -u -d '2 days 00:00' +%s)
}

count() { wc -l <"$load_folder/$1"; }

# reserve_hour NUMBER: reserves an hour that depends on the number. It retries with the same key, as the pages do.
reserve_hour() {
  local hour answer deadline=$((SECONDS + within_seconds))
  hour=$(date -u -d "@$((first_hour + $1 * 3600))" +%FT%H)
  until answer=$(site_curl /v1/reservations --retry 0 --max-time 30 --fail-with-body \
    --header "Authorization: Bearer $load_key" --header "Idempotency-Key: reservation-$hour" \
    --json "{\"seat_id\":1,\"start_time\":\"$hour:00:00Z\",\"end_time\":\"$hour:30:00Z\"}" 2>&1); do
    echo "$(date -u +%T) $1 ${answer//$'\n'/ }" >>"$load_folder/retried"
    ((SECONDS < deadline)) || wrong "no reservation within $within_seconds s: $answer"
    sleep 0.5
  done
  echo "$(field id <<<"$answer") $hour" >>"$load_folder/acknowledged"
}

reserve_next_hour() { reserve_hour "$(count acknowledged)"; }

# It sleeps in between to leave processor time for the nodes, and ends with the check.
keep_reserving() {
  while [[ ! -e $load_folder/enough ]] && kill -0 $$ 2>/dev/null; do
    reserve_next_hour
    sleep 0.5
  done
}

has_acknowledged() { (($(count acknowledged) >= $1)); }

# Prints the acknowledged reservations that the site doesn't have.
lost_reservations() {
  local ids
  ids=$(cut -d ' ' -f 1 "$load_folder/acknowledged" | paste -sd ,)
  site_curl "/v1/reservations/{$ids}" --retry 20 --header "Authorization: Bearer $load_key" --write-out '\n' |
    sed -nE 's/^\{"id": *"?([0-9]+).*"start_time": *"([^:]*):.*/\1 \2/p' | sort |
    comm -13 - <(sort "$load_folder/acknowledged")
}

under_load() { # command
  local load acknowledged retried
  acknowledged=$(count acknowledged) retried=$(count retried)
  rm -f "$load_folder/enough"
  keep_reserving &
  load=$!
  await "the load runs" has_acknowledged $((acknowledged + 3))
  "$@"
  await "reservations go on" has_acknowledged $(($(count acknowledged) + 3))
  touch "$load_folder/enough"
  wait "$load" || exit 1
  say "$(($(count acknowledged) - acknowledged)) reservations meanwhile, with $(($(count retried) - retried)) retries"
  expect "lost of $(count acknowledged) acknowledged reservations" "" "$(lost_reservations | xargs)"
}
