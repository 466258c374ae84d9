# shellcheck shell=bash disable=SC2154
# For bin/check: gets the programs that the tests need from Debian. Needs lib/run.sh and lib/conda.sh.

skipped=() # what can't be checked on this machine
tools=$home/target/tools

# Fails on CI. Elsewhere, records the skipped check for the summary. Usage: skip WHAT-IS-NOT-CHECKED WHAT-IS-NEEDED
skip() {
  [ "${CI:-}" != true ] || fail 1 "CI can't check $1: it needs $2"
  skipped+=("$1 (needs $2)")
}

update_once() { [ -n "${updated:-}" ] || { apt-get update -qq && updated=yes; }; }

# Installs the packages if the probe fails. Usage: need PROBE WHAT-IS-NOT-CHECKED PACKAGE...
need() {
  local probe=$1 unchecked=$2
  shift 2
  if eval "$probe" >/dev/null 2>&1; then return; fi
  if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    echo "check: installing $*"
    { update_once; DEBIAN_FRONTEND=noninteractive apt-get install -y -qq "$@"; } >/dev/null || true
  fi
  eval "$probe" >/dev/null 2>&1 || skip "$unchecked" "$*"
}

# Unpacks the packages and any of their libraries that are not installed. Usage: unpack FOLDER PACKAGE...
unpack() {
  local to=$1 folder package libraries
  shift
  mapfile -t libraries < <(apt-get install --simulate --no-install-recommends "$@" |
    sed -n 's/^Inst \(lib[^ ]*\) .*/\1/p' | grep -v '^libjs-')
  folder=$(mktemp -d)
  if (cd "$folder" && apt-get download -qq -o APT::Sandbox::User=root "$@" "${libraries[@]}"); then
    mkdir -p "$to"
    for package in "$folder"/*.deb; do dpkg-deb -x "$package" "$to"; done
  fi
  rm -rf "$folder"
}

# Unpacks packages whose installation would start a service. Succeeds if the program exists afterwards.
# Usage: fetch NAME/PROGRAM PACKAGE...; the files are unpacked under target/tools/NAME
fetch() {
  local program=$tools/$1 folder=$tools/${1%%/*}
  shift
  if ! [ -x "$program" ] && command -v apt-get >/dev/null; then
    echo "check: fetching $*"
    { unpack "$folder" "$@"; [ -x "$program" ] || { update_once && unpack "$folder" "$@"; }; } >/dev/null 2>&1 || true
  fi
  [ -x "$program" ]
}

# Gets the programs that bin/check --all needs, and sets promtool.
get_tools() {
  need "/usr/bin/python3 -c 'import grpc, google.protobuf'" "the client in Python" python3-grpcio python3-protobuf
  need "command -v protoc && command -v grpc_python_plugin" "the client in Python" protobuf-compiler protobuf-compiler-grpc
  need "command -v nginx && command -v setpriv && ! nginx -v 2>&1 | grep -E 'nginx/1\.25\.[12]$'" \
    "nginx in front of the nodes" nginx util-linux
  need "command -v shellcheck" "the shell scripts" shellcheck
  need_conda helm "the Helm chart" "$helm_package"
  need "command -v zsh" "completion in zsh" zsh
  need "command -v gcc && echo '#include <stdio.h>' | gcc -E -" "disks that fail and clocks that jump" gcc libc6-dev
  need "command -v chromium-headless-shell" "the pages in a browser" chromium-headless-shell
  need "command -v curl" "the documented curl commands" curl
  need "command -v age" "encrypted backups" age
  need "command -v oathtool" "the second factor with a real authenticator" oathtool
  has_nodejs || need_conda node "the pages' scripts and the OpenAPI document" "nodejs=$nodejs_min"
  need "command -v npm" "the pages' scripts and the OpenAPI document" npm
  need "command -v mkdocs && /usr/bin/python3 -c 'import cmarkgfm' && ls /usr/share/mkdocs/themes/material" \
    "the manual's site" --no-install-recommends mkdocs mkdocs-material python3-cmarkgfm
  need_conda actionlint "the workflows" actionlint=1.7.12
  command -v redis-server >/dev/null || fetch redis/usr/bin/redis-server redis-server redis-tools ||
    skip "the cache in Redis" redis-server
  fetch pgbouncer/usr/sbin/pgbouncer pgbouncer || skip "PostgreSQL behind a pooler" pgbouncer
  fetch slapd/usr/sbin/slapd slapd || skip "sign-in with a real LDAP directory" slapd
  need "command -v tinyproxy" "the outgoing proxy" tinyproxy-bin
  need "/usr/bin/python3 -c 'import uvicorn, httptools'" "webhooks to a real receiver" python3-uvicorn python3-httptools

  # Newer Debian releases have a separate package for promtool.
  promtool=$tools/prometheus/usr/bin/promtool
  if command -v promtool >/dev/null; then
    promtool=$(command -v promtool)
  elif ! fetch prometheus/usr/bin/promtool promtool && ! fetch prometheus/usr/bin/promtool prometheus; then
    skip "Prometheus' alerts" promtool
  fi

  if [ "$(id -u)" = 0 ]; then
    need "command -v ip" "network partitions" iproute2
  else
    skip "network partitions and full disks" root
  fi
}

# Gets the additional programs that bin/check --release needs.
get_release_tools() {
  need "command -v chromium" "push notifications in a browser" --no-install-recommends chromium
  need "command -v firefox-esr" "the pages in Firefox" --no-install-recommends firefox-esr
  need "type certbot pebble" "certbot on several servers" --no-install-recommends certbot pebble
  # The recommended package apache2 would start a service.
  need "ls /usr/lib/apache2/modules/mod_auth_{mellon,gssapi}.so" "signing in through Apache" \
    --no-install-recommends apache2-bin libapache2-mod-auth-mellon libapache2-mod-auth-gssapi
  fetch apache/usr/sbin/a2enmod apache2 || skip "signing in through Apache" "the default settings of apache2"
  fetch sign-in/usr/sbin/shibd libapache2-mod-shib shibboleth-sp-common shibboleth-sp-utils opensaml-schemas \
    xmltooling-schemas krb5-kdc krb5-admin-server krb5-user ||
    skip "signing in with Shibboleth and Kerberos" "shibd and krb5-kdc"
  if [ "$(id -u)" = 0 ]; then
    # The checks of packages and containers run concurrently, so they can't both call apt-get.
    need "type debootstrap gpg lintian ip iptables curl age openssl faketime && /usr/bin/python3 -c 'import aiosmtpd'" \
      "installed packages" --no-install-recommends debootstrap gnupg lintian iproute2 iptables curl age openssl \
      faketime python3-aiosmtpd
    fetch mail/usr/sbin/postfix postfix dovecot-core dovecot-imapd ||
      skip "email through a real server" "postfix and dovecot-imapd"
  else
    skip "email through a real server" root
  fi
}
