/**
 * The operator's use cases and the cluster's background tasks: members, backups, upgrades, deadlines and sample data.
 *
 * <p>Start with {@link OperatorApi}. {@link Bootstrap} initializes a new cluster, and {@link LevelRaiser} completes an
 * upgrade.
 */
package dlsms.feature.cluster;
