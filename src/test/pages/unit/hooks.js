/** Module hooks that resolve the pages' imports as a node serves them, so that tests import `/shared/base/times.js`. */

import { readFileSync } from 'node:fs';

const sources = new URL('../../../main/resources/dlsms/pages/', import.meta.url);

/** Maven unpacks the libraries here. */
const libraries = new URL('../../../../target/classes/dlsms/pages/', import.meta.url);

const languageFile = (tag) => JSON.parse(readFileSync(new URL(`../languages/${tag}.json`, sources), 'utf8'));

/** Returns a section in the first preferred language. The tests of the server cover how it chooses among them. */
function section(preferred, name) {
  const language = preferred.split(/[-,]/)[0];
  const {
    language: { direction, formats, name: nativeName },
    [name]: texts,
  } = languageFile(language);
  return { language, direction, formats, languages: { [language]: nativeName }, englishPlurals: [], texts };
}

/** A module passes its query on to its imports, so each query loads a separate copy of the scripts. */
export function resolve(specifier, context, next) {
  const parent = context.parentURL?.startsWith('page:') ? new URL(context.parentURL) : undefined;
  if (!parent && !specifier.startsWith('/')) {
    return next(specifier, context);
  }
  const url = new URL(specifier, parent ?? 'page:/');
  url.search ||= parent?.search ?? '';
  return { url: url.href, shortCircuit: true };
}

export function load(url, context, next) {
  if (!url.startsWith('page:')) {
    return next(url, context);
  }
  const path = new URL(url).pathname.slice(1);
  const [, preferred, name] = path.match(/^texts\/(.+)\/(\w+)\.js$/) ?? [];
  const source = name
    ? `export default ${JSON.stringify(section(preferred, name))}`
    : readFileSync(new URL(path, path.startsWith('lib/') ? libraries : sources), 'utf8');
  return { format: 'module', source, shortCircuit: true };
}
