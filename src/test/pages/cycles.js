/** Reports import cycles among the pages' scripts. Imports on demand and imports of types in JSDoc count too. */

import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const relativeImport = /\b(?:from|import)[\s(]+['"](\.[^'"]+)['"]/g;

/** The scripts that each script imports. */
const imports = new Map();
for (const file of readdirSync('scripts', { recursive: true }).filter((name) => name.endsWith('.js'))) {
  const found = [...readFileSync(join('scripts', file), 'utf8').matchAll(relativeImport)];
  imports.set(file, new Set(found.map(([, target]) => join(dirname(file), target))));
}

const checked = new Set();

/** @param {string} file @param {string[]} importers the chain of imports that leads to the file */
function visit(file, importers) {
  if (importers.includes(file)) {
    console.error(`import cycle: ${[...importers.slice(importers.indexOf(file)), file].join(' -> ')}`);
    process.exitCode = 1;
  } else if (!checked.has(file)) {
    checked.add(file);
    imports.get(file)?.forEach((target) => visit(target, [...importers, file]));
  }
}

imports.forEach((_, file) => visit(file, []));
