package dlsms.engine.node;

/** The state machine's answer to a proposal. It is encoded only if it is sent to another node. */
public interface Answer {

    /** The encoded answer for the node whose caller proposed; never modified afterwards. Any thread. */
    byte[] encoded();

    /** An answer that came from another node. */
    record Encoded(byte[] encoded) implements Answer {}
}
