# shellcheck shell=bash disable=SC2154
# For bin/check-containers and bin/check-kubernetes: builds the Docker engine from Debian's packages. Everything is
# unpacked under $work; nothing is installed, and no registry is used.

unshare_pid=''
debian_release=trixie # its Docker supports start_interval; its nginx, Redis and PostgreSQL are close to compose's

# Writes a private apt configuration that uses this machine's mirror for $debian_release and has no installed packages.
configure_apt() {
  local uri key
  # shellcheck disable=SC2016
  uri=$(apt-get indextargets --format '$(REPO_URI)' | grep -v security | sed -n 1p)
  key=$(find /usr/share/keyrings -name 'debian-archive-keyring.*' | sort | sed -n 1p)
  [[ -n $uri && -n $key ]] || return 1
  mkdir -p "$work"/apt/{sources,lists/partial,cache/archives/partial}
  printf 'Types: deb\nURIs: %s\nSuites: %s\nComponents: main\nSigned-By: %s\n' "$uri" "$debian_release" "$key" \
    >"$work/apt/sources/debian.sources"
  cat >"$work/apt/conf" <<C
Dir::Etc::sourcelist "/dev/null";
Dir::Etc::sourceparts "$work/apt/sources";
Dir::State::lists "$work/apt/lists";
Dir::State::status "/dev/null";
Dir::Cache "$work/apt/cache";
APT::Install-Recommends "false";
APT::Sandbox::User "root";
C
  APT_CONFIG=$work/apt/conf apt-get update -qq
}

# unpack FOLDER PACKAGE...: unpacks the packages and their dependencies, without running their installation scripts.
unpack() {
  local folder=$1 deb
  shift
  rm -f "$work"/apt/cache/archives/*.deb
  APT_CONFIG=$work/apt/conf apt-get install -y -qq --download-only "$@" >/dev/null || return 1
  mkdir -p "$folder"/usr/{bin,sbin,lib,lib64}
  ln -sfn usr/bin "$folder/bin"
  ln -sfn usr/sbin "$folder/sbin"
  ln -sfn usr/lib "$folder/lib"
  ln -sfn usr/lib64 "$folder/lib64"
  for deb in "$work"/apt/cache/archives/*.deb; do
    dpkg-deb --fsys-tarfile "$deb" | tar -x -C "$folder" --keep-directory-symlink \
      --exclude='./usr/share/doc/*' --exclude='./usr/share/man/*' --exclude='./usr/share/locale/*'
  done
  rm -f "$work"/apt/cache/archives/*.deb
}

# Fetches the Docker engine and its compose and buildx plugins. They are Go programs, so they also run on Debian 12.
fetch_engine() {
  [[ ! -e $work/engine/complete ]] || return 0
  rm -rf "$work/engine"
  mkdir -p "$work/engine/debs"
  (cd "$work/engine/debs" && APT_CONFIG=$work/apt/conf apt-get download -qq docker.io docker-cli docker-compose \
    docker-buildx containerd) || return 1
  # runc and tini must match this machine's libc.
  (cd "$work/engine/debs" && apt-get download -qq -o APT::Sandbox::User=root runc tini) || return 1
  local deb
  for deb in "$work"/engine/debs/*.deb; do dpkg-deb -x "$deb" "$work/engine"; done
  rm -r "$work/engine/debs"
  mkdir -p "$work/config/cli-plugins"
  ln -sf "$work"/engine/usr/libexec/docker/cli-plugins/* "$work/config/cli-plugins/"
  touch "$work/engine/complete"
}

# Raises the CPU weight of the containers' cgroup. By default, the kernel gives all containers together the share of a
# single process, which starves them on a busy machine.
weigh_containers() { # cgroup
  local folder
  for folder in "/sys/fs/cgroup/cpu$1/cpu.shares=10240" "/sys/fs/cgroup$1/cpu.weight=1000"; do
    [[ -d ${folder%"$1"/*} && -e ${folder%"$1"/*}/cgroup.procs ]] || continue
    mkdir -p "${folder%/*}"
    echo "${folder##*=}" 2>/dev/null >"${folder%=*}" || true
  done
}

# Starts the engine in private namespaces, so that its bridges, firewall rules, mounts and containers are invisible to
# the host and end with it. Sets engine_pid to the first process in the namespaces.
start_engine() {
  export PATH=$work/engine/usr/sbin:$work/engine/usr/bin:$PATH
  export DOCKER_CONFIG=$work/config DOCKER_HOST=unix://$work/run/docker.sock
  unset DOCKER_CONTEXT
  mkdir -p "$work/run"
  rm -f "$work/run/docker.pid"
  weigh_containers "/dlsms-check-$$"
  # shellcheck disable=SC2016
  setsid setpriv --pdeathsig KILL unshare --net --mount --pid --fork --kill-child --mount-proc bash -c '
    ip link set lo up
    mount -t tmpfs none /run
    trap "kill \$!" TERM
    dockerd --data-root "$1/data" --exec-root "$1/run/exec" --pidfile "$1/run/docker.pid" --host "$2" \
      --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent "$3" &
    wait
    wait' engine "$work" "$DOCKER_HOST" "/dlsms-check-$$" >"$work/engine.log" 2>&1 </dev/null &
  unshare_pid=$!
  local i
  for ((i = 0; i < 120; i++)); do
    if docker info >/dev/null 2>&1; then
      engine_pid=$(pgrep -P "$unshare_pid")
      return 0
    fi
    kill -0 "$unshare_pid" 2>/dev/null || break
    sleep 0.5
  done
  return 1
}

# Stops the engine and all its containers.
stop_engine() {
  [[ -n ${unshare_pid:-} ]] || return 0
  if [[ -n ${engine_pid:-} ]]; then
    kill "$engine_pid" 2>/dev/null || true
    timeout 20 tail --pid="$unshare_pid" -f /dev/null || true
  fi
  kill -KILL "$unshare_pid" 2>/dev/null || true
  wait "$unshare_pid" 2>/dev/null || true
  find /sys/fs/cgroup -depth -type d -path "*/dlsms-check-$$*" -exec rmdir {} + 2>/dev/null || true
  unshare_pid='' engine_pid=''
}

# Stops the engine and deletes its data. The downloads are kept for the next run.
remove_engine() {
  stop_engine
  rm -rf "$work/data" "$work/run"
}

lock_work() {
  mkdir -p "$work"
  exec 9>"$work/lock"
  flock -n 9 || cannot "another one runs in $work"
}
