#!/usr/bin/env bash
# Validates the OpenAPI document, checks the pages' scripts against the types generated from it, and reports APIs that
# older browsers lack. Needs target/openapi.json, which OpenApiTest writes. The tools are installed under target/.
set -euo pipefail
cd "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/../../.."
rm -rf target/pages/scripts
mkdir -p target/pages
cp --preserve=timestamps src/test/pages/*.js* target/pages/
cp -r src/main/resources/dlsms/pages target/pages/scripts
cp -r src/main/resources/dlsms/languages target/pages/
cd target/pages
[ node_modules/.package-lock.json -nt package-lock.json ] || npm ci --no-audit --no-fund --loglevel=error

npx validate-api ../openapi.json
npx openapi-typescript ../openapi.json -o api.d.ts >/dev/null
npx tsc
npx eslint --config eslint.config.js scripts
node browsers.js
