/**
 * Opens a node's data folder, watches its free space, and keeps the files that are not in the database.
 *
 * <p>Start with {@link NodeStorage}.
 */
package dlsms.server.folder;
