#!/usr/bin/env bash
# Validates the OpenAPI document, checks the pages' scripts against the types generated from it, reports unformatted
# files, imports that break the layers and APIs that older browsers lack, and runs the scripts' unit tests. Needs
# target/openapi.json, which OpenApiTest writes.
set -euo pipefail
cd "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/../../.."
# shellcheck source=bin/lib/nodejs.sh
. bin/lib/nodejs.sh
if ! has_nodejs; then
  echo "The pages' tests need Node.js $nodejs_min or later, but found $(node --version 2>/dev/null || echo none)." \
    "Install it, or install micromamba, with which bin/check --all fetches it." >&2
  exit 2
fi
src/test/pages/format.sh --check # also installs the tools
rm -rf target/pages/scripts target/pages/unit
cp --preserve=timestamps src/test/pages/*.js* target/pages/
cp -r src/main/resources/dlsms/pages target/pages/scripts
cp -r src/main/resources/dlsms/languages src/test/pages/unit target/pages/
cd target/pages

npx validate-api ../openapi.json
# The pages belong to this version. With types that allow later fields, a misspelled field would not be an error.
sed 's/,"additionalProperties":true//g' ../openapi.json >closed.json
npx openapi-typescript closed.json -o api.d.ts >/dev/null
npx tsc
npx eslint --config eslint.config.js scripts unit
node imports.js
node browsers.js
cd ../../src/test/pages/unit
node --import ./environment.js --test --test-reporter=tap
