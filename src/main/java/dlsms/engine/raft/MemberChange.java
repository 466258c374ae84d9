package dlsms.engine.raft;

/** A membership change that an operator requests. Only one change is made at a time (T§4.1). */
public sealed interface MemberChange {

    /** Adds a new node as a learner. Its disk id is recorded when it first answers. */
    record Add(NodeId id, String address) implements MemberChange {}

    /** Promotes a caught-up learner to a voter. */
    record Promote(NodeId id) implements MemberChange {}

    /** Changes the address of a member. Node, disk and role stay the same. */
    record Move(NodeId id, String address) implements MemberChange {}

    /** Removes a member, which may be the leader itself. */
    record Remove(NodeId id) implements MemberChange {}
}
