/**
 * Checks the imports of the pages' scripts: they follow the layers, and form no cycle. Imports on demand and imports of
 * types in JSDoc count too.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const shared = [['lib'], ['shared/base'], ['shared/domain'], ['shared/api'], ['shared/ui']];

/**
 * The layers of each application, from the lowest to the highest. A script may import from its own folder and from the
 * folders of lower layers. docs/contributing/architecture.md says what belongs where.
 */
const applications = [
  [['.']],
  [
    ...shared,
    ['student/state'],
    ['student/actions'],
    ['student/messages', 'student/privacy'],
    ['student/account', 'student/reservations'],
    ['student/seats', 'student/loans'],
    ['student/presence'],
    ['student'],
  ],
  [
    ...shared,
    ['staff/common'],
    ['staff/audit', 'staff/cluster', 'staff/imports', 'staff/loans', 'staff/messages'],
    ['staff/seats', 'staff/settings'],
    ['staff/reservations'],
    ['staff/account', 'staff/presence', 'staff/reports'],
    ['staff'],
  ],
  [...shared, ['hall', 'draw', 'rooms', 'link']],
];

const relativeImport = /\b(?:from|import)[\s(]+['"](\.[^'"]+\.js)['"]/g;

/** The scripts that each script imports. */
const imports = new Map();
for (const file of readdirSync('scripts', { recursive: true }).filter((name) => name.endsWith('.js'))) {
  const found = [...readFileSync(join('scripts', file), 'utf8').matchAll(relativeImport)];
  imports.set(file, new Set(found.map(([, target]) => join(dirname(file), target))));
}

/** @param {string} problem */
function report(problem) {
  console.error(problem);
  process.exitCode = 1;
}

/** @param {Set<string>} targets @param {string} file */
function checkLayers(targets, file) {
  const folder = dirname(file);
  const layers = applications.find((each) => each.flat().includes(folder));
  if (!layers) {
    report(`${file}: its folder is in no layer of src/test/pages/imports.js`);
    return;
  }
  const ownLayer = layers.findIndex((layer) => layer.includes(folder));
  // A script at the root has an address of its own, and is not bundled.
  const allowed = folder === '.' ? [] : [folder, ...layers.slice(0, ownLayer).flat()];
  for (const target of targets) {
    if (!allowed.includes(dirname(target))) {
      report(`${file} must not import ${target}, which is not in a lower layer`);
    }
  }
}

const visited = new Set();

/** @param {string} file @param {string[]} importers the chain of imports that leads to the file */
function checkCycles(file, importers) {
  if (importers.includes(file)) {
    report(`import cycle: ${[...importers.slice(importers.indexOf(file)), file].join(' -> ')}`);
  } else if (!visited.has(file)) {
    visited.add(file);
    imports.get(file)?.forEach((target) => checkCycles(target, [...importers, file]));
  }
}

imports.forEach(checkLayers);
imports.forEach((_, file) => checkCycles(file, []));
