package dlsms.engine.port;

/** The state machine's answer to a proposal. It is encoded only if it is sent to another node. */
public interface Answer {

    /**
     * Returns the encoded answer for the node that forwarded the proposal. The bytes are never modified. Thread-safe.
     */
    byte[] encoded();

    /** An answer that came from another node. */
    record Encoded(byte[] encoded) implements Answer {}
}
