/**
 * Caches responses in the process and, optionally, in Redis.
 *
 * <p>Start with {@link AnswerCache}.
 */
package dlsms.integration.cache;
