/**
 * If a write needs the terms of use, a second factor or a recent sign-in, asks the user for that and sends it again.
 * Every page that writes imports this module.
 */

import { ask, onFailedWrite } from './api.js';

const credentialRefusals = ['SECOND_FACTOR_NEEDED', 'SECOND_FACTOR_MISSING', 'SIGN_IN_AGAIN'];

onFailedWrite(async (error, path, what) => {
  const terms = error.reason === 'TERMS_NOT_ACCEPTED' && (await import('./terms.js').catch(() => {}));
  if (terms && (await terms.askToAccept(what.token))) {
    return ask(path, what);
  }
  const credentials = credentialRefusals.includes(error.reason) && (await import('./credentials.js').catch(() => {}));
  if (credentials) {
    return credentials.retryWithCredentials(error, path, what);
  }
  throw error;
});
