/**
 * The effect, permission and time limit of each API method, read from the .proto files.
 *
 * <p>Start with {@link MethodRule}.
 */
package dlsms.service.methods;
