# shellcheck shell=bash disable=SC2154
# For bin/check-containers: checks backups and restores, and what a library's devices and programs can do afterwards.

store_url=http://192.0.2.1:9000
store_jar=$home/target/s3/s3proxy.jar

fetch_store() {
  [[ -e $store_jar ]] || JAVA_HOME=$java_home mvn -q -B -Prelease dependency:copy@s3 || cannot "needs S3Proxy"
}

# Starts an S3-compatible server in the engine's namespaces, outside any container and volume.
start_store() {
  mkdir -p "$store/dlsms-backups"
  printf '%s\n' "s3proxy.endpoint=$store_url" s3proxy.authorization=aws-v4 s3proxy.identity=ACCESS_KEY \
    s3proxy.credential=SECRET_KEY jclouds.provider=filesystem-nio2 "jclouds.filesystem.basedir=$store" >"$store.conf"
  echo "s3proxy.maximum-timeskew=$((2000 * 86400))" >>"$store.conf" # years.sh moves the clock of its clients
  nsenter -t "$engine_pid" --net --pid --mount "$java_home/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
    -jar "$store_jar" --properties "$store.conf" >"$work/store.log" 2>&1 </dev/null &
  disown
  await "S3 answers" engine_curl --output /dev/null --no-show-error "$store_url"
}

operator_token() { compose exec -T n2 cat /data/operator-token; }

# Creates a reservation, and the keys that must survive a restore.
create_keys() {
  local student seat day
  day=$(date -u -d '2 days' +%F)
  staff=$(operator_token)
  seat=$(call "$staff" /v1/branches/Main/seats '{"area":"A"}' | field id)
  student=$(import_student "$staff" Y1 Student)
  call "$student" /v1/reservations \
    "{\"seat_id\":$seat,\"start_time\":\"${day}T10:00:00Z\",\"end_time\":\"${day}T11:00:00Z\"}" >/dev/null
  calendar=$(call "$student" /v1/users/me/calendarAddress | field path)
  gate_key=$(call "$staff" /v1/deviceKeys '{"name":"Door","kind":"GATE","branch":"Main"}' | field key)
  api_key=$(call "$staff" /v1/apiKeys '{"name":"Campus app"}' | field token)
  expect "keys that work" "gate calendar api" "$(working_keys)"
}

working_keys() {
  local passage
  passage="{\"key\":\"$gate_key\",\"card\":\"1234\",\"direction\":\"IN\",\"time\":\"$(date -u +%FT%TZ)\"}"
  {
    [[ $(call '' /v1/passages "$passage") != *'"effect"'* ]] || echo gate
    [[ $(call '' "$calendar") != *BEGIN:VEVENT* ]] || echo calendar
    [[ $(call "$api_key" /v1/users/me) != *'Campus app'* ]] || echo api
  } 2>/dev/null | xargs
}

uploaded_backup() { find "$store/dlsms-backups" -name 'dlsms-*Z.backup*' -printf '%P\n' | sort | tail -1; }

check_encrypted_backup() {
  follow 'back up'
  backup=$(uploaded_backup)
  expect "format of $backup in S3" age-encryption.org/v1 "$(head -1 "$store/dlsms-backups/$backup")"
  cmp "$store/dlsms-backups/$backup" "$checkout/backups/${backup#compose/}" || wrong "the copied backup differs from S3's"
}

check_loss_and_restore() {
  follow 'delete'
  expect "containers and volumes left by down --volumes" "" "$({ docker ps -aq; docker volume ls -q; } | xargs)"
  docker images --format '{{.Repository}}:{{.Tag}}' dlsms | xargs docker rmi >/dev/null
  follow restore "s|compose/dlsms-[^ ]*|$backup|"
  grep -qx "$backup" "$work/step.log" || wrong "--list doesn't show $backup"
  expect "keys that work after the restore" "gate calendar api" "$(working_keys)"
  check_restored_cluster
  await "the backup's activity log is restored" has_restored_activity '[0-9]'
}

has_restored_activity() { [[ $(compose logs n1) =~ event=activity-restored\ rows=$1 ]]; } # pattern of the count

check_restored_cluster() {
  local before
  await_healthy
  expect voters 5 "$(tool member list | grep -c voter)"
  await "PostgreSQL matches the cluster" tool projection verify >/dev/null
  before=$(started)
  compose up -d 2>/dev/null
  expect "restarted by up -d after the restore" "" "$(restarted "$before")"
}

restore() { (cd "$checkout" && compose/restore "$@") >"$work/step.log" 2>&1; }

# refuses TEXT ARGUMENT...: checks that compose/restore fails with this text.
refuses() {
  if restore "${@:2}" || ! grep -qF -- "$1" "$work/step.log"; then
    wrong "restore ${*:2} should fail with '$1': $(tail -5 "$work/step.log")"
  fi
}

check_refused_restores() {
  local before
  before=$(started)
  age-keygen -o "$checkout/other-key.txt" 2>/dev/null
  refuses 'add --force' "$backup" --key backup-key.txt
  refuses "can't get missing.backup" missing.backup --force
  refuses 'the backup is encrypted' "$backup" --force
  refuses "can't be decrypted" "$backup" --force --key other-key.txt
  refuses 'this is no backup' README.md --force
  refuses "'--unknown'" "$backup" --force --key backup-key.txt --unknown
  expect "restarted by six refused restores" "" "$(restarted "$before")"
}

# Restores a local file over a running cluster, in which only the other nodes know of an erasure that n1 has missed.
# Then withdraws a key and restores the same file again.
check_repeated_restore() {
  local leaver
  leaver=$(call "$(import_student "$(operator_token)" S2 Leaver)" /v1/users/me | field id)
  check_encrypted_backup
  compose stop n1 2>/dev/null
  staff=$(operator_token)
  call "$staff" "/v1/users/$leaver:erase" '{}' >/dev/null
  restore_over_cluster
  call "$staff" "/v1/users/$(call "$api_key" /v1/users/me | field id):signOut" '{}' >/dev/null
  restore_over_cluster
  expect "keys that work after a withdrawal and a second restore" "gate calendar" "$(working_keys)"
}

restore_over_cluster() { # options
  restore "backups/${backup#compose/}" --key backup-key.txt --force "$@" || wrong "$(tail -20 "$work/step.log")"
  cat "$work/step.log"
  staff=$(operator_token)
  [[ $(call "$staff" /v1/users) == *Student* && $(call "$staff" /v1/users) != *Leaver* ]] || wrong "the erasure was lost"
}

check_restore_after_break_in() {
  restore_over_cluster --renew-secrets
  expect "keys that work after a restore with --renew-secrets" "" "$(working_keys)"
  check_restored_cluster
  expect "folders with n1's replaced data" 3 "$(compose exec -T n1 ls -A /data | grep -c replaced-)"
  restore --delete-replaced
  expect "leftovers after --delete-replaced" 0 "$(compose exec -T n1 ls -A /data | grep -cE 'replaced-|restoring')"
}

has_gap() { [[ $(tool projection verify 2>&1) == *'audit_log: a gap'* ]]; }

# Counts only this cluster's rows. PostgreSQL also keeps those of each cluster that a restore has replaced.
activity_rows() {
  compose exec -T postgres bash -c "PGPASSWORD=\$(</run/secrets/postgres_password) psql -XqtA -h 127.0.0.1 -U dlsms \
    -c \"SELECT count(*) FROM audit_log JOIN public.projection USING (cluster_id) WHERE event = 'Reserved'\""
}

# Loses PostgreSQL. It runs after years have passed, when the nodes no longer have the oldest activity.
check_lost_activity() {
  local rows
  await "PostgreSQL matches the cluster" tool projection verify
  rows=$(activity_rows)
  check_encrypted_backup
  compose rm --stop --force postgres 2>/dev/null
  docker volume rm dlsms_postgres-data >/dev/null
  compose up -d 2>/dev/null
  await "a gap in the activity log is reported" has_gap
  (($(activity_rows) < rows)) || wrong "no reservation is missing from the activity log, so this tests nothing"
  restore "$backup" --key backup-key.txt --activity-only || wrong "$(tail -20 "$work/step.log")"
  await "the gap is filled" has_restored_activity '[1-9]'
  await "PostgreSQL matches the cluster again" tool projection verify
  expect "reservations in the restored activity log" "$rows" "$(activity_rows)"
}
