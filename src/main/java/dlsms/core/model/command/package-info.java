/**
 * The commands in the log. The package is pure.
 *
 * <p>Start with {@link LibraryCommand}.
 */
package dlsms.core.model.command;
