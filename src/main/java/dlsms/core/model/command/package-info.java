/**
 * The commands in the log. The package is pure.
 *
 * <p>Start with {@link LibraryCommand}. {@link CommandLevels} says which level each command needs.
 */
package dlsms.core.model.command;
