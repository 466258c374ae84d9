package dlsms.engine.raft;

/** A change of the members that an operator asks for. Only one change is made at a time (T§4.1). */
public sealed interface MemberChange {

    /** Adds a new node as a learner. Its disk is set when it answers for the first time. */
    record Add(NodeId id, String address) implements MemberChange {}

    /** Makes a learner that has caught up a voter. */
    record Promote(NodeId id) implements MemberChange {}

    /** Changes the address of a member. Node, disk and role stay the same. */
    record Move(NodeId id, String address) implements MemberChange {}

    /** Removes a member, which may be the leader itself. */
    record Remove(NodeId id) implements MemberChange {}
}
