/**
 * Searches the audit log, and reports who sat at a seat.
 *
 * <p>Start with {@link AuditLog}.
 */
package dlsms.feature.audit;
