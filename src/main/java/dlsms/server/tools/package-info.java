/**
 * The operator's tools that need no running node.
 *
 * <p>Start with {@link DataTools} for backups and data folders, and with {@link RecoveryTool} for the loss of a
 * majority.
 */
package dlsms.server.tools;
