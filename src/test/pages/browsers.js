/**
 * Reports the APIs that the pages use but the oldest supported browsers (docs/reference/pages.md) lack. TypeScript
 * resolves each name to its interface, and MDN's data gives the first browser version that supports it.
 */

import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import ts from 'typescript';

const oldest = { chrome: 96, firefox: 95, safari: 15.2, safari_ios: 15.2 };

/** The APIs that the pages feature-detect or can do without. */
const optional = [
  'BarcodeDetector', // the student types the number of the seat
  'HTMLDialogElement.showModal',
  'HTMLDialogElement.close', // shared/ui/dialog.js
  'supportedValuesOf', // staff type the time zone
  'CanvasImageSmoothing.imageSmoothingQuality', // a picture is scaled down less smoothly
  'TouchEvent.touches',
  'TouchList.length', // only used on touch devices
  // student/messages/phone.js and shared/api/push.js check for PushManager first, and no other script uses these.
  'Notification',
  'Notification.permission',
  'Notification.requestPermission',
  'Notification.data',
  'Notification.close',
  'PushManager.subscribe',
  'PushManager.getSubscription',
  'ServiceWorkerRegistration.pushManager',
  'ServiceWorkerRegistration.getNotifications',
  'PushSubscription.toJSON',
  'PushSubscription.unsubscribe',
  'PushSubscription.endpoint',
];

/** The interfaces to search if MDN lists a member under a different interface than TypeScript does. */
const elsewhere = ['Element', 'HTMLElement', 'SVGElement', 'Document', 'Node', 'Window', 'Navigator', 'Response'];

const data = JSON.parse(
  readFileSync(new URL('node_modules/@mdn/browser-compat-data/data.json', import.meta.url), 'utf8'),
);

/** @param {string} owner @param {string} [member] */
function compat(owner, member) {
  const places = [data.api, data.javascript.builtins, data.javascript.builtins.Intl];
  const found = (/** @type {string} */ type) =>
    places
      .flatMap((place) => {
        const known = place[type];
        return known ? [member ? (known[member] ?? known[`${member}_static`]) : known] : [];
      })
      .find((each) => each?.__compat);
  return (found(owner) ?? (member ? elsewhere.map(found).find((each) => each) : undefined))?.__compat;
}

/** @param {any} support @param {number} version */
function isSupported(support, version) {
  return [support ?? []]
    .flat()
    .some(
      (each) =>
        typeof each.version_added === 'string'
        && !each.flags
        && !each.prefix
        && !each.alternative_name
        && Number.parseFloat(each.version_added.replace('≤', '')) <= version,
    );
}

/**
 * Returns the name of the interface that contains a declaration.
 * @param {ts.Node} declaration
 */
function ownerOf(declaration) {
  for (let node = declaration.parent; node; node = node.parent) {
    if (ts.isInterfaceDeclaration(node) || ts.isVariableDeclaration(node)) {
      return node.name.getText().replace(/(?<=.)Constructor$/, '');
    }
  }
  return undefined;
}

const config = ts.parseJsonConfigFileContent(
  ts.readConfigFile('tsconfig.json', ts.sys.readFile).config,
  ts.sys,
  process.cwd(),
);
// Use the newest library types, so that APIs that are too new are reported instead of staying unresolved.
const program = ts.createProgram(config.fileNames, { ...config.options, lib: ['lib.esnext.d.ts', 'lib.dom.d.ts'] });
const checker = program.getTypeChecker();
const problems = new Set();

/** @param {ts.Identifier} name */
function checkSupport(name) {
  for (const declaration of checker.getSymbolAtLocation(name)?.declarations ?? []) {
    if (!program.isSourceFileDefaultLibrary(declaration.getSourceFile())) {
      continue;
    }
    const owner =
      ts.isVariableDeclaration(declaration) || ts.isFunctionDeclaration(declaration) ? undefined : ownerOf(declaration);
    const text = owner ? `${owner}.${name.text}` : name.text;
    const support = (owner ? compat(owner, name.text) : (compat(name.text) ?? compat('Window', name.text)))?.support;
    const lacking =
      support && Object.entries(oldest).filter(([browser, version]) => !isSupported(support[browser], version));
    if (lacking?.length && !optional.includes(text)) {
      const file = name.getSourceFile();
      const line = file.getLineAndCharacterOfPosition(name.getStart()).line + 1;
      const browsers = lacking.map(([browser, version]) => `${browser} ${version}`).join(', ');
      problems.add(`${relative('scripts', file.fileName)}:${line} ${text} is not in ${browsers}`);
    }
  }
}

for (const file of program.getSourceFiles().filter((each) => config.fileNames.includes(each.fileName))) {
  const visit = (/** @type {ts.Node} */ node) => {
    if (ts.isIdentifier(node)) {
      checkSupport(node);
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
}
problems.forEach((each) => console.error(each));
process.exitCode = problems.size ? 1 : 0;
