/**
 * Converts data folders whose level this release has no rules for. No two nodes may decide an old command again, so one
 * node's state is raised, and the other nodes get its snapshot. See docs/contributing/storage.md.
 *
 * <p>Start with {@link FolderConversion}. {@link ConversionTool} chooses the node of a cluster, and
 * {@link ConversionAtStart} has what nodes do by themselves.
 */
package dlsms.server.conversion;
