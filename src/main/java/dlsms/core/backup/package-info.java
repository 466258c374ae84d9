/**
 * Writes and reads backups, and creates a new cluster's data folder from a backup or from a surviving node.
 *
 * <p>Start with {@link Backup}. {@link Restore} and {@link Recovery} create the folder.
 */
package dlsms.core.backup;
