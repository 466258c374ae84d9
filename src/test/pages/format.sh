#!/usr/bin/env bash
# Formats the pages' scripts and styles and their tests. With --check, only lists the files that would change.
# Installs the tools of package.json under target/ first.
set -euo pipefail
cd "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/../../.."
mkdir -p target/pages
cp --preserve=timestamps src/test/pages/package*.json target/pages/
(
  cd target/pages
  [ node_modules/.package-lock.json -nt package-lock.json ] || npm ci --no-audit --no-fund --loglevel=error
)

target/pages/node_modules/.bin/prettier "${1:---write}" --log-level=warn --config src/test/pages/prettier.config.js \
  'src/main/resources/dlsms/pages/**/*.{js,css}' 'src/test/pages/**/*.js'
