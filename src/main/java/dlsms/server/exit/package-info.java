/**
 * The errors that stop a node or a command, and their exit codes.
 *
 * <p>Start with {@link ExitCode}. {@link FailureExplainer} converts an exception to a {@link FatalCondition}.
 */
package dlsms.server.exit;
