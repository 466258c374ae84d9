/**
 * Handles a write that is refused until the user accepts the terms of use, provides a second factor or a new password,
 * or signs in again. Prompts the user, then retries the write. Every page that writes imports this module.
 */

import { ask, onFailedWrite } from '../api/api.js';
import { retryWithCredentials } from './credentials.js';
import { askToAcceptTerms } from './terms.js';

const credentialRefusals = ['SECOND_FACTOR_NEEDED', 'SECOND_FACTOR_MISSING', 'PASSWORD_MUST_CHANGE', 'SIGN_IN_AGAIN'];

onFailedWrite(async (error, path, options) => {
  if (error.reason === 'TERMS_NOT_ACCEPTED' && (await askToAcceptTerms(options.token))) {
    return ask(path, options);
  }
  if (credentialRefusals.includes(error.reason)) {
    return retryWithCredentials(error, path, options);
  }
  throw error;
});
