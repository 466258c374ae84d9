# shellcheck shell=bash disable=SC2034,SC2154
# For bin/check-servers: checks docs/running/one-server.md and docs/running/one-to-three.md. For the latter, the first
# server starts with a reservation.

check_one_server() {
  servers=(lib1)
  start_machines
  cp "$work"/packages/old/*.deb "$work/machines/lib1/root/root/"
  follow_page one-server
  began=$SECONDS
  check_reservation lib1 127.0.0.1
  upgrade_package lib1
  [[ $(call GET "/v1/reservations/$reservation") == *'"seat_id"'* ]] || wrong "the reservation is gone after the upgrade"
  on lib1 'systemctl is-active dlsms dlsms-front dlsms-backup.timer; grep -q FRONT_NAME /etc/dlsms/dlsms.conf' ||
    wrong "the upgrade has changed services or settings"
  say "the server was upgraded and has the reservation"
  # shellcheck disable=SC2016
  on lib1 'systemctl is-active dlsms-backup-hourly.timer; systemctl start dlsms-backup-hourly
    age --decrypt --identity backup-key.txt --output lib.backup "$(ls /var/lib/dlsms-backups/*.hourly.backup.age | tail -1)"
    dlsms restore lib.backup --data restored --no-newer-folder' >/dev/null ||
    wrong "no hourly backup can be decrypted and restored"
  say "an hourly backup was decrypted and restored"
  check_years_of_one_server
}

# Sets up a single server as install.md describes, with a seat and a reservation.
begin_alone() {
  cp "$work"/packages/old/*.deb "$work/machines/lib1/root/root/"
  on lib1 'cd; apt-get install -y ./dlsms_*.deb; systemctl enable --now dlsms' >"$work/machines/alone.log" 2>&1 ||
    wrong "no first server: $(tail -3 "$work/machines/alone.log")"
  await "the first server has a seat" on lib1 'dlsms seat add --branch "Main Library" --area "Reading Room"'
  via=(nsenter --target "$(<"$work/machines/lib1/pid")" --net)
  site=http://127.0.0.1:8080
  token=$(student_key)
  reservation=$(reserve 10)
  [[ -n $reservation ]] || wrong "the first server reserves nothing"
  via=()
  say "the first server has reservation $reservation"
}

votes() { # server, count
  [[ $(on "$1" 'dlsms member list' | grep -c 'example.org:9190 *voter') == "$2" ]]
}

has_reservation() { [[ $(call GET "/v1/reservations/$reservation") == *'"seat_id"'* ]]; }

check_growth() {
  local server
  votes lib1 3 || wrong "not three voters with addresses: $(on lib1 'dlsms member list')"
  for server in lib1 lib2 lib3; do
    site=https://$server.example.org:8443
    has_reservation || wrong "$server lacks the reservation"
  done
  say "three servers have the library"
  on lib1 'systemctl kill --signal KILL dlsms'
  await "somebody reserves while the first server's node is dead" reserve 11
  await "the first server comes back" on lib1 'dlsms wait --timeout 60'
  say "the first node was killed, and came back"
}

check_loss() {
  stop_machine lib1
  say "lib1 is switched off for good"
  await "the others reserve" reserve 12
  run_step "$(step_for 'lib2, lost')"
  votes lib2 2 || wrong "lib1 is a member still"
  mkdir "$work/machines/admin/root/root/new"
  cp "$work"/packages/new/*.deb "$work/machines/admin/root/root/new/"
  run_step "$(step_for 'admin, later')"
  await "the others reserve after the upgrade" reserve 13
  has_reservation || wrong "the first server's reservation is gone"
  one_release lib2 lib3
  say "the rest was upgraded and has the library"
}
