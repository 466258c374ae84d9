# shellcheck shell=bash disable=SC2154
# For bin/check-servers: simulates Debian machines with namespaces. All their files are under $work.

debian_release=trixie
groups=$(findmnt -n -t cgroup2 -o TARGET | sed -n 1p)/dlsms-servers-$(cksum <<<"$home" | cut -d ' ' -f 1) # one per checkout

# The packages that the machines install. They are downloaded in advance, because the machines have no network access.
to_install=(nginx nftables adduser prometheus postgresql age faketime)

has_base() { [[ $(cat "$1/complete" 2>/dev/null) == "${to_install[*]}" ]]; }

# make_base FOLDER: creates a minimal Debian installation with ssh.
make_base() {
  local base=$1 mirror
  # shellcheck disable=SC2016
  mirror=$(apt-get indextargets --format '$(REPO_URI)' | grep '/debian/*$' | sed -n 1p)
  rm -rf "$base"
  debootstrap --variant=minbase --include=systemd-sysv,dbus,iproute2,procps,ca-certificates "$debian_release" "$base" \
    "$mirror" || return 1
  (
    export DEBIAN_FRONTEND=noninteractive
    chroot "$base" apt-get update -qq
    chroot "$base" apt-get install -y -qq openssh-server curl
    chroot "$base" apt-get install -y -qq --download-only "${to_install[@]}"
  ) || return 1
  echo nameserver 127.0.0.1 >"$base/etc/resolv.conf" # no name server listens there
  : >"$base/etc/machine-id"
  echo "${to_install[*]}" >"$base/complete"
}

# Creates the network that connects the machines and this computer.
make_network() { # address
  ip link set lo up
  ip link add lan type bridge
  ip address add "$1" dev lan
  ip link set lan up
}

# start_machine NAME ADDRESS
start_machine() {
  local folder=$work/machines/$1
  mkdir -p "$folder"/{upper,work,root}
  mount -t overlay overlay -o "lowerdir=$work/base,upperdir=$folder/upper,workdir=$folder/work" "$folder/root"
  echo "$1" >"$folder/root/etc/hostname"
  printf '127.0.0.1 localhost\n127.0.1.1 %s.example.org %s\n' "$1" "$1" >"$folder/root/etc/hosts"
  ((${#servers[@]} == 1)) || save_processor_time "$folder/root"
  switch_on "$@"
}

# Adapts a machine of a cluster, because all machines share this computer. Its node runs without the C2 compiler, and
# only the first machine that installs a package creates the AOT caches. The other machines copy them.
save_processor_time() { # root folder
  local train=/usr/lib/dlsms/bin/train
  printf '[Manager]\nDefaultEnvironment=DLSMS_JAVA_OPTS=-XX:TieredStopAtLevel=1\n' >>"$1/etc/systemd/system.conf"
  mkdir -p "$work/packages/aot" "$1/aot" "$1${train%/*}"
  mount --bind "$work/packages/aot" "$1/aot"
  chroot "$1" dpkg-divert --quiet --no-rename "$train"
  cat >"$1$train" <<'END'
#!/bin/sh -e
cd /usr/lib/dlsms
cache=/aot/$(cat VERSION)
exec 9>"$cache.lock"
flock 9
[ ! -d "$cache" ] || exec cp --remove-destination "$cache"/*.aot .
bin/train.distrib
mkdir "$cache"
cp ./*.aot "$cache"
END
  chmod +x "$1$train"
}

# switch_on NAME ADDRESS: boots a machine with the files that it has.
switch_on() {
  local folder=$work/machines/$1 boot
  boot=$(declare -f boot)
  [[ ! -d $groups/$1 ]] || find "$groups/$1" -depth -type d -exec rmdir {} +
  mkdir -p "$groups/$1"
  (
    echo 0 >"$groups/$1/cgroup.procs"
    exec unshare --net --mount --uts --ipc --pid --cgroup --fork --kill-child \
      bash -c "$boot; boot \"\$1\"" boot "$folder/root"
  ) >"$folder/console.log" 2>&1 </dev/null &
  echo $! >"$folder/unshare.pid"
  until pgrep -P "$(<"$folder/unshare.pid")" >"$folder/pid"; do sleep 0.05; done
  ip link add "$1" type veth peer name eth0 netns "$(<"$folder/pid")"
  ip link set "$1" master lan up
  nsenter --target "$(<"$folder/pid")" --net bash -c "ip link set lo up; ip address add $2/24 dev eth0; ip link set eth0 up"
}

# The first process of a machine: mounts the kernel's file systems and executes systemd.
boot() { # root folder
  set -e
  cd "$1"
  mount -t proc proc proc
  mount --bind proc/sys proc/sys
  mount -o remount,bind,ro proc/sys
  mount -t sysfs -o ro sysfs sys
  mount -t cgroup2 cgroup2 sys/fs/cgroup
  mount -t tmpfs -o mode=755 tmpfs run
  mount -t tmpfs -o mode=755 tmpfs dev
  mkdir dev/pts dev/shm
  mount -t devpts -o newinstance,ptmxmode=666,mode=620,gid=5 devpts dev/pts
  mount -t tmpfs -o mode=1777 tmpfs dev/shm
  local device
  for device in null:3 zero:5 full:7 random:8 urandom:9; do mknod -m 666 "dev/${device%:*}" c 1 "${device#*:}"; done
  mknod -m 666 dev/tty c 5 0
  ln -s pts/ptmx dev/ptmx
  ln -s /proc/self/fd dev/fd
  ln -s fd/0 dev/stdin
  ln -s fd/1 dev/stdout
  ln -s fd/2 dev/stderr
  pivot_root . mnt
  umount -l /mnt
  # Drop the capabilities for kernel modules, the clock and the kernel log, which are shared with the host.
  exec env -i container=check PATH=/usr/sbin:/usr/bin \
    setpriv --bounding-set=-sys_module,-sys_time,-syslog,-sys_rawio /sbin/init
}

# in_machine NAME COMMAND...: runs the command as root in the machine.
in_machine() {
  local pid
  pid=$(<"$work/machines/$1/pid")
  shift
  nsenter --target "$pid" --all --wd=/proc/"$pid"/root/root \
    env -i HOME=/root LANG=C.UTF-8 PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$@"
}

is_up() { in_machine "$1" systemctl is-active ssh; }

# allow_ssh FROM TO...: lets FROM connect to the other machines by ssh without prompts.
allow_ssh() {
  local from=$work/machines/$1/root/root/.ssh machine=$1
  shift
  mkdir -p "$from"
  in_machine "$machine" ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519
  echo 'StrictHostKeyChecking accept-new' >"$from/config"
  for machine; do
    install -D -m 600 "$from/id_ed25519.pub" "$work/machines/$machine/root/root/.ssh/authorized_keys"
  done
}

# Stops a machine abruptly, like a power cut. Its other processes may still accept calls until its first process is
# gone.
stop_machine() {
  local pid
  pid=$(<"$work/machines/$1/pid")
  kill -KILL "$pid"
  await "$1 is off" test ! -e "/proc/$pid"
}

# Removes the machines' cgroups once their last process has exited, which may take a moment.
remove_groups() {
  local i
  for ((i = 0; i < 50; i++)); do
    [[ -d $groups ]] || return 0
    find "$groups" -depth -type d -exec rmdir {} + 2>/dev/null || sleep 0.1
  done
}
