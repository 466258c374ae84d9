/** Shows the current terms of use on the account page, so that users can read them again. */

import { nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { termsText, termsTitle } from '../../shared/ui/terms.js';
import { createReader } from '../state/reads.js';
import * as route from '../state/route.js';
import { setting } from './setting.js';

const readTerms = createReader(
  () => /** @type {Promise<import('../../shared/ui/terms.js').Terms>} */ (ask('/v1/terms')),
);

export const termsRead = () => readTerms({ version: route.visit });

export function termsCard() {
  const terms = termsRead().value;
  return terms?.version ? setting({ name: 'terms-of-use', title: termsTitle }, termsText(terms)) : nothing;
}
