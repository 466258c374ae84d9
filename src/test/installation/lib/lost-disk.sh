# shellcheck shell=bash disable=SC2034,SC2154
# For bin/check-servers: the server of docs/running/one-server.md is lost, and a new one gets its encrypted backup.

restore=/usr/lib/dlsms/bin/restore

# on_new COMMAND: runs the command on the new server, in root's home folder.
on_new() { on new "cd; $1" >"$work/machines/new.log" 2>&1 </dev/null; }

must() { on_new "$1" || wrong "this failed on the new server: $1: $(tail -20 "$work/machines/new.log")"; }

# refuses TEXT ARGUMENTS: checks that the restore fails with this text.
refuses() {
  if on_new "$restore $2" || ! grep -qF -- "$1" "$work/machines/new.log"; then
    wrong "restore $2 should fail with '$1': $(tail -5 "$work/machines/new.log")"
  fi
}

# Replaces lib1 with a new machine at the same address. Only the key, the settings and a backup survive.
replace_server() {
  local old=$work/machines/lib1/root new=$work/machines/new/root backups
  on lib1 'systemctl start dlsms-backup'
  stop_machine lib1
  start_machine new 10.77.0.11
  await "the new server runs" is_up new
  ip neighbour flush dev lan
  backups=("$old"/var/lib/dlsms-backups/*Z.backup.age)
  cp "${backups[-1]}" "$old"/root/{backup-key.txt,etc-dlsms.tar} "$work"/packages/new/*.deb "$new/root/"
  must "$(<"$work/machines/steps/01")"
}

check_refused_restores() {
  local started
  started=$(on new 'systemctl show --property InvocationID dlsms')
  must 'age-keygen -o other-key.txt'
  refuses 'add --force' 'dlsms-*.age --key backup-key.txt'
  refuses "can't get missing.backup" 'missing.backup --force'
  refuses 'the backup is encrypted' 'dlsms-*.age --force'
  refuses "can't be decrypted" 'dlsms-*.age --force --key other-key.txt'
  refuses 'this is no backup' 'other-key.txt --force'
  must 'echo DLSMS_PEERS=n1@a:9190,n2@b:9190 >>/etc/dlsms/dlsms.conf'
  refuses 'set DLSMS_PEERS=n1@a:9190 in' 'dlsms-*.age --force --key backup-key.txt'
  must 'sed -i /^DLSMS_PEERS/d /etc/dlsms/dlsms.conf'
  [[ $(on new 'systemctl show --property InvocationID dlsms') == "$started" ]] || wrong "a refused restore stopped the node"
  say "six refused restores left the node running"
}

# Restores into a data folder that doesn't exist yet, backs it up, and restores that backup by its name.
check_other_data_folder() {
  must "echo 'DLSMS_DATA=\"/srv/seats\"' >>/etc/dlsms/dlsms.conf
    printf '[Service]\nReadWritePaths=/srv/seats\n' | systemctl edit --stdin dlsms
    $restore dlsms-*.age --key backup-key.txt 2>&1 | grep -e --no-newer-folder
    $restore dlsms-*.age --key backup-key.txt --no-newer-folder
    rm -r /var/lib/dlsms/*
    systemctl start dlsms-backup
    $restore \$($restore --list | tail -1) --key backup-key.txt --force | grep 'erased again at the start'
    $restore --delete-replaced
    [[ -z \$(find /srv/seats ! -user dlsms -o -name 'replaced-*' -o -name .restoring) ]]
    dlsms member list"
  await "the reservation is in the other data folder" has_reservation
  say "backups and restores follow DLSMS_DATA"
}

check_lost_disk() {
  servers=(lib1)
  start_machines
  cp "$work"/packages/new/*.deb "$work/machines/lib1/root/root/"
  follow_page one-server
  began=$SECONDS
  check_reservation lib1 127.0.0.1
  check_defaults 'kettle otter mainly forty' 10.77.0.200
  expect "the backup timer" active "$(on lib1 'systemctl is-active dlsms-backup.timer')"
  replace_server
  must "$(<"$(step_for 'lib1, lost')")"
  await "the new server has the reservation" has_reservation
  reserve 21 >/dev/null || wrong "the new server reserves nothing"
  say "a new server was restored from an encrypted backup, and a student's key reserves there"
  check_refused_restores
  check_other_data_folder
}
