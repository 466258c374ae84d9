/**
 * Encodes records, commands, events and outcomes as protobuf, for the log, the disk and other nodes.
 *
 * <p>Start with {@link CommandCodec} and {@link RecordCodec}.
 */
package dlsms.core.codec;
