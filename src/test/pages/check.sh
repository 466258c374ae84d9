#!/usr/bin/env bash
# Validates the OpenAPI document, checks the pages' scripts against the types generated from it, reports APIs that
# older browsers lack, and runs the scripts' unit tests. Needs target/openapi.json, which OpenApiTest writes. The tools
# are installed under target/.
set -euo pipefail
cd "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/../../.."
rm -rf target/pages/scripts target/pages/unit
mkdir -p target/pages
cp --preserve=timestamps src/test/pages/*.js* target/pages/
cp -r src/main/resources/dlsms/pages target/pages/scripts
cp -r src/main/resources/dlsms/languages src/test/pages/unit target/pages/
cd target/pages
[ node_modules/.package-lock.json -nt package-lock.json ] || npm ci --no-audit --no-fund --loglevel=error

npx validate-api ../openapi.json
# The pages belong to this version. With types that allow later fields, a misspelled field would not be an error.
sed 's/,"additionalProperties":true//g' ../openapi.json >closed.json
npx openapi-typescript closed.json -o api.d.ts >/dev/null
npx tsc
npx eslint --config eslint.config.js scripts unit
node browsers.js
cd ../../src/test/pages/unit
node --import ./environment.js --test --test-reporter=tap ./*.test.js
