# shellcheck shell=bash disable=SC2034,SC2154
# For the checks of the installation guides: moves an installation's clock on by 100, 400 and 800 days. On each of
# these days a student must be able to sign in and reserve. The operator does only what an email has asked for.
#
# The services are stopped and then started with libfaketime, as if the servers had been off meanwhile. This machine's
# clock doesn't change, and neither does that of systemd, Prometheus, PostgreSQL or compose's nginx.

tools_for_years=(faketime python3-aiosmtpd)
days=0
later=() # command prefix for running a client on that day
student="\"student_id\":\"Y1\",\"password\":\"$student_password\""

has_tools_for_years() { command -v faketime >/dev/null && /usr/bin/python3 -c 'import aiosmtpd' 2>/dev/null; }

set_day() {
  days=$1
  later=(faketime -f "+${days}d")
}

# Prints the variables that move a program's clock. Timers and the times of files stay real.
clock_variables() {
  printf '%s\n' "LD_PRELOAD='/usr/\$LIB/faketime/libfaketimeMT.so.1'" "FAKETIME=+${days}d" NO_FAKE_STAT=1 \
    FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 FAKETIME_DISABLE_SHM=1
}

# start_mail_server ADDRESS [PREFIX...]: prints all emails into $mailbox. It ends with the namespaces.
start_mail_server() {
  "${@:2}" /usr/bin/python3 -u -m aiosmtpd --nosetuid --listen "$1:25" >"$mailbox" 2>&1 </dev/null &
  disown
  use_mail_server="s|smtp://mail.example.org:25|smtp://$1:25?tls=off|"
}

has_emails() { [[ $(grep -c -- "$2" "$mailbox") -ge $1 ]]; } # count, pattern

# expect_emails COUNT PATTERN
expect_emails() {
  [[ $(grep -c -- "$2" "$mailbox") == "$1" ]] || wrong "not $1 emails with '$2': $(<"$mailbox")"
}

# Servers

prepare_years() { # where the guide's block for email runs
  local machine step
  mailbox=$work/machines/mailbox
  start_mail_server 10.77.0.200
  for machine in admin "${servers[@]}"; do on "$machine" 'apt-get install -y faketime' >/dev/null 2>&1; done
  step=$(step_for "$1, email")
  sed -i "$use_mail_server" "$step"
  run_step "$step"
  await "a student is created" create_student
}

# A created account is staff at first.
create_student() {
  token=$(on lib1 'cat /var/lib/dlsms/operator-token')
  call POST /v1/users "{$student,\"name\":\"Y\"}" || true # an earlier attempt may have created it
  call PATCH /v1/users/student:Y1 '{"role":"STUDENT"}'
}

move_servers_to() { # day
  local machine
  set_day "$1"
  via=("${later[@]}")
  for machine in "${servers[@]}"; do on "$machine" 'systemctl stop dlsms-front dlsms'; done
  clock_variables | sed 's/^/export /' >"$work/machines/admin/root/etc/profile.d/clock.sh"
  for machine in "${servers[@]}"; do
    # The offset is in a file, because nginx clears the environment of its workers.
    clock_variables | grep -v '^FAKETIME=' >>"$work/machines/$machine/root/etc/dlsms/dlsms.conf"
    echo "+${days}d" >"$work/machines/$machine/root/etc/faketimerc"
    on "$machine" 'systemctl start --no-block dlsms dlsms-front'
  done
}

signs_in_and_reserves() { # hour
  token=$(token='' call POST /v1/sessions "{$student}" | field token) &&
    call POST /v1/reservations "$(seat_from "$1")" "day-$days-$1"
}

check_day_of_servers() { # day
  move_servers_to "$1"
  await "a student signs in and reserves on day $1" signs_in_and_reserves 10
  on lib1 'systemctl start dlsms-backup' || wrong "no backup on day $1"
  say "day $1: a student signs in and reserves, and the backup works"
}

check_years_of_one_server() {
  local day
  prepare_years lib1
  for day in 100 400 800; do check_day_of_servers "$day"; done
  # Without the key, as in an installation from before the renewal.
  on lib1 'rm /etc/dlsms/tls/ca.key'
  move_servers_to 1160
  await "the operator is told to provide the key" has_emails 1 'expires at.*install -o dlsms'
  on lib1 "$(grep -o "install -o dlsms[^']*" "$mailbox" | tail -1)"
  await "the running node renews its certificate" on lib1 "openssl x509 -checkend $((1500 * 86400)) -in /etc/dlsms/tls/node.crt"
  await "nginx shows the renewed certificate" serves_on_day 1500
  say "day 1160: the command in the email makes a server without ca.key renew its certificate"
}

serves_on_day() { faketime -f "+$1d" curl -fsS --cacert "$work/machines/ca.crt" "$site/healthz"; }

# renew_when_told DAY COUNT: waits for the COUNTth email with the guide's command, and runs it.
renew_when_told() {
  local step machine
  step=$(step_for 'admin, renewal')
  move_servers_to "$1"
  await "the operator is emailed on day $1" has_emails "$2" '^Subject: DL-SMS .*certificates'
  run_step "$step"
  await "nginx shows the renewed certificate" serves_on_day $(($1 + 390))
  await "a student reserves after the renewal" signs_in_and_reserves 10
  expect_emails "$2" '^Subject: DL-SMS .*certificates'
  # Servers share a line only if their certificates expire in the same minute.
  for machine in "${servers[@]}"; do expect_emails "$2" "WARNING on [^:]*${machine}[^:]*: .*$(<"$step")"; done
  say "day $1: one email named the command, which renewed all certificates without a restart"
}

check_years_of_five_servers() {
  prepare_years each
  check_day_of_servers 100
  renew_when_told 345 1
  check_day_of_servers 400
  renew_when_told 690 2
  check_day_of_servers 800
  # All servers were off beyond the expiry.
  move_servers_to 1200
  run_step "$(step_for 'admin, renewal')"
  await "a student reserves after a late renewal" signs_in_and_reserves 10
  say "day 1200: the same command revives servers whose certificates have expired"
}

# Compose, where the only certificate is the operator's own

move_compose_to() { # day
  set_day "$1"
  compose stop n1 n2 n3 n4 n5 backup 2>/dev/null
  clock_variables >>"$checkout/compose/private/node.env"
  compose up -d 2>/dev/null
  await_healthy
}

check_day_of_compose() { # day
  local day token
  move_compose_to "$1"
  day=$(date -u -d "$(($1 + 1)) days" +%F)
  token=$(call '' /v1/sessions "{$student}" | field token) || wrong "no sign-in on day $1"
  call "$token" /v1/reservations \
    "{\"seat_id\":1,\"start_time\":\"${day}T10:00:00Z\",\"end_time\":\"${day}T11:00:00Z\"}" >/dev/null ||
    wrong "no reservation on day $1"
  await "a backup is uploaded on day $1" is_backup_recent
  say "day $1: a student signs in and reserves, and the backup works"
}

is_backup_recent() { [[ $(uploaded_backup) > compose/dlsms-$(date -u -d "$((days - 1)) days" +%Y%m%d) ]]; }

renew_front_when_told() { # day, count of emails
  move_compose_to "$1"
  await "the operator is emailed on day $1" has_emails "$2" 'front.crt expires at'
  issue_certificate
  follow renew
  await "nginx shows the renewed certificate" shows_certificate
  expect_emails "$2" 'front.crt expires at'
}

check_years_of_compose() {
  mailbox=$work/mailbox
  start_mail_server 192.0.2.1 nsenter -t "$engine_pid" --net --pid
  follow email "$use_mail_server"
  await_healthy
  check_day_of_compose 100
  renew_front_when_told 385 1
  check_day_of_compose 400
  renew_front_when_told 770 2
  check_day_of_compose 800
}
