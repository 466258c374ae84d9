# shellcheck shell=bash disable=SC2034,SC2154
# For bin/check-containers and bin/check-kubernetes: builds substitutes for the images that compose/ names, from
# unpacked Debian packages and this checkout's JDK and Maven. They declare the same as the real images, as far as
# compose.yaml and the chart rely on it. Needs lib/engine.sh.

postgres_version=17
root_packages=('?essential' passwd nginx redis-server "postgresql-$postgres_version" wget age curl faketime)

# Adds the users and symbolic links that the packages' installation scripts would have created.
complete_root() { # root folder
  install -d -m 1777 "$1/tmp"
  install -d -m 755 "$1"/{etc,proc,sys,dev,run,root,var/tmp,var/lib/postgresql,usr/local/bin}
  cp "$1/usr/share/base-passwd/passwd.master" "$1/etc/passwd"
  cp "$1/usr/share/base-passwd/group.master" "$1/etc/group"
  echo 'postgres:x:100:101::/var/lib/postgresql:/bin/bash' >>"$1/etc/passwd"
  echo 'postgres:x:101:' >>"$1/etc/group"
  install -m 640 /dev/null "$1/etc/shadow"
  install -m 640 /dev/null "$1/etc/gshadow"
  ln -sf mawk "$1/usr/bin/awk"
}

# Writes an entrypoint that imitates that of the image postgres:18, as far as compose.yaml relies on it.
write_postgres_entrypoint() { # file
  cat >"$1" <<'S'
#!/bin/bash
set -euo pipefail
if [ "$(id -u)" = 0 ]; then
  mkdir -p "$PGDATA"
  chown -R postgres "$PGDATA"
  exec setpriv --reuid=postgres --regid=postgres --clear-groups "$0"
fi
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  initdb -D "$PGDATA" -U "$POSTGRES_USER" --pwfile="$POSTGRES_PASSWORD_FILE" --locale=C.UTF-8
  echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
  pg_ctl -D "$PGDATA" -w -o '-c listen_addresses= -k /tmp' start
  psql -h /tmp -U "$POSTGRES_USER" -d postgres -c "CREATE DATABASE $POSTGRES_DB"
  pg_ctl -D "$PGDATA" -w -m fast stop
fi
exec postgres -D "$PGDATA" -c listen_addresses='*' -c unix_socket_directories=/tmp
S
  chmod 755 "$1"
}

# Writes a substitute for apt-get, because the engine has no network. It installs the programs in /opt/available.
write_apt_get() { # file
  cat >"$1" <<'S'
#!/bin/bash -e
for word in "${@:2}"; do [[ $word == -* ]] || cp "/opt/available/$word"* /usr/bin/; done
S
  chmod 755 "$1"
}

# image NAME... <DOCKERFILE: builds an image without a build context and tags it with the names.
image() {
  local name tags=()
  for name in "$@"; do tags+=(-t "$name"); done
  docker build -q --network none "${tags[@]}" - >/dev/null
}

# Usage: make_images ROOT MAVEN JDK DOCKERFILE..., of which the first three are folders
make_images() {
  local root=$1 maven=$2 jdk=$3 extra=$work/extra
  complete_root "$root"
  write_postgres_entrypoint "$root/usr/local/bin/start-postgres"
  tar -C "$root" -c . | docker import - check/debian >/dev/null
  rm -rf "$extra"
  mkdir -p "$extra"/{opt/java,usr/share,usr/local/bin}
  cp -rL "$jdk" "$extra/opt/java/openjdk"
  rm -rf "$extra"/opt/java/openjdk/{jmods,lib/src.zip}
  cp -rL "$maven" "$extra/usr/share/maven"
  ln -s /usr/share/maven/bin/mvn "$extra/usr/local/bin/mvn"
  write_apt_get "$extra/usr/local/bin/apt-get"
  docker build -q --network none -t check/java -f - "$extra" >/dev/null <<'D'
FROM check/debian
COPY . /
# Temurin's image has none of these programs.
RUN mkdir /opt/available && mv /usr/bin/age* /usr/bin/curl /usr/bin/wget /opt/available/
ENV JAVA_HOME=/opt/java/openjdk LANG=C.UTF-8 PATH=/opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin
D
  rm -rf "$extra"
  local name
  while read -r name; do docker tag check/java "$name"; done < <(sed -n 's/^FROM \([^ ]*\).*/\1/p' "${@:4}")
  printf 'FROM check/debian\nSTOPSIGNAL SIGQUIT\n' | image "$(image_of nginx)"
  printf 'FROM check/debian\nVOLUME /data\n' | image "$(image_of redis)"
  image "$(image_of postgres)" <<D
FROM check/debian
ENV PGDATA=/var/lib/postgresql/18/docker LANG=C.UTF-8 PATH=/usr/lib/postgresql/$postgres_version/bin:/usr/local/bin:/usr/sbin:/usr/bin
VOLUME /var/lib/postgresql
ENTRYPOINT ["start-postgres"]
D
}

# Prints the image of a service in compose.yaml.
image_of() {
  sed -n "/^  $1:/,/image:/s/^    image: //p" compose/compose.yaml
}

# Copies this checkout's Maven dependencies into the cache that the Dockerfile mounts, so that it builds offline.
seed_maven() { # Maven's repository
  docker build -q --network none -f - "$1" >/dev/null <<'D'
FROM check/java
RUN --mount=type=bind,target=/seed --mount=type=cache,target=/root/.m2 \
  mkdir -p /root/.m2/repository && cp -rn /seed/. /root/.m2/repository/
D
}

# start_engine_with_images [CHECKOUT...]: starts the engine with everything that compose.yaml needs, and the Dockerfiles
# of this checkout and the others.
start_engine_with_images() {
  local source sources=("$home" "$@")
  # The images are built offline, with the libraries and plugins that this goal downloads.
  for source in "${sources[@]}"; do
    [[ -e $source/target/lib/shaded.jar ]] || run_build "$source" package
  done
  if [[ $(cat "$work/root/complete" 2>/dev/null) != "${root_packages[*]}" || ! -e $work/engine/complete ]]; then
    configure_apt || cannot "no packages of Debian's release $debian_release"
    fetch_engine || cannot "no engine among the packages"
    rm -rf "$work/root"
    unpack "$work/root" "${root_packages[@]}" || cannot "no packages for the images"
    echo "${root_packages[*]}" >"$work/root/complete"
  fi
  say "has the packages"
  start_engine || { tail -5 "$work/engine.log" >&2; cannot "the engine doesn't start here"; }
  make_images "$work/root" "$(dirname "$(dirname "$(readlink -f "$(command -v mvn)")")")" "$java_home" \
    "${sources[@]/%//compose/Dockerfile}"
  seed_maven "$HOME/.m2/repository"
  say "has the base images"
}

# Starts the engine so that it can also build the previous release, and sets released_checkout. Needs lib/released.sh.
start_engine_for_upgrades() {
  released_checkout=$work/released-$(released_commit)
  extract_released "$released_checkout"
  start_engine_with_images "$released_checkout"
}

# Prints the name of the archive that save_images writes. It changes with the files that the images are built from.
images_archive() {
  local inputs
  mapfile -t inputs < <(sed -n 's/^!//p' compose/Dockerfile.dockerignore)
  inputs+=(compose/Dockerfile src/test/installation/lib/images.sh src/test/java/dlsms/process/ReleasedVersion.java)
  inputs+=(':!docs/using/rules') # a link to a folder of src/main
  echo "$work/images-$(git ls-files -z "${inputs[@]}" | xargs -0 sha256sum |
    sha256sum | cut -c1-16).tar"
}

# Saves dlsms:released and dlsms:local for bin/check-kubernetes, with a successor, nginx, and the process that holds a
# pod's namespaces.
save_images() {
  printf 'FROM dlsms:local\nLABEL release=next\n' | image dlsms:next
  printf 'FROM check/debian\nCMD ["sleep", "infinity"]\n' | image check/pause:1
  rm -f "$work"/images-*.tar
  docker save --output "$work/images.tmp" dlsms:{released,local,next} check/pause:1 "$(image_of nginx)"
  mv "$work/images.tmp" "$(images_archive)"
}
