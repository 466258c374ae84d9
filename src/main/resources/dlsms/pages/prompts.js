/**
 * Handles a write that is refused until the user accepts the terms of use, provides a second factor or signs in again.
 * Prompts the user, then retries the write.
 * Every page that writes imports this module.
 */

import { ask, onFailedWrite } from './api.js';

const credentialRefusals = ['SECOND_FACTOR_NEEDED', 'SECOND_FACTOR_MISSING', 'SIGN_IN_AGAIN'];

onFailedWrite(async (error, path, options) => {
  const terms = error.reason === 'TERMS_NOT_ACCEPTED' && (await import('./terms.js').catch(() => {}));
  if (terms && (await terms.askToAccept(options.token))) {
    return ask(path, options);
  }
  const credentials = credentialRefusals.includes(error.reason) && (await import('./credentials.js').catch(() => {}));
  if (credentials) {
    return credentials.retryWithCredentials(error, path, options);
  }
  throw error;
});
