/**
 * Accounts, sign-in, password resets, terms of use, API keys and the expiry of unused accounts.
 *
 * <p>Start with {@link Accounts} for the accounts and {@link SignInFlow} for sign-in.
 */
package dlsms.feature.account;
