#!/usr/bin/env bash
# Generates clients in TypeScript and Java from the OpenAPI document, compiles them, and runs the campus app with each on a
# real node: sign in, live seats, reserve, a refusal, cancel. Needs target/openapi.json and the tools that
# src/test/pages/check.sh installs.
# Usage: check.sh [SERVER], such as http://127.0.0.1:8080; without it a node of its own is started.
set -euo pipefail
cd "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/../../.."
server=${1:-}

mkdir -p target/pages/clients
cp src/test/clients/*.{ts,json} target/pages/clients/
(
  cd target/pages
  npx openapi-typescript ../openapi.json -o clients/api.d.ts >/dev/null
  npx tsc -p clients
  echo '{"type": "module"}' >clients/package.json
)

if [ -z "$server" ]; then
  folder=$(mktemp -d)
  touch "$folder/out"
  bin/dlsms-node --id n1 --data "$folder/data" --sample-data --grpc-port 0 --http-port 0 >"$folder/out" 2>"$folder/log" &
  node=$!
  trap 'kill "$node"; wait "$node" || true; rm -rf "$folder"' EXIT
  until grep -q ^READY "$folder/out"; do
    kill -0 "$node" || { cat "$folder/log" >&2; exit 1; }
    sleep 0.1
  done
  server=http://$(sed -n 's/^READY .* http=\([^ ]*\).*/\1/p' "$folder/out")
fi
node target/pages/clients/campus.js "$server"
mvn -q -B -ntp -f src/test/clients/pom.xml compile exec:java -Dexec.args="$server"
