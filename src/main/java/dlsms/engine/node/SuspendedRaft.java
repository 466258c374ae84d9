package dlsms.engine.node;

import dlsms.engine.raft.Input;
import dlsms.engine.raft.ProposalResult;
import dlsms.engine.raft.RaftStatus;
import dlsms.engine.raft.ReadAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Replaces Raft while the disk is unusable. Acts as a leaderless node and ignores all messages, because nothing can be
 * persisted.
 */
final class SuspendedRaft {

    private SuspendedRaft() {}

    static List<ProposalResult> refuseProposals(List<Input> inputs) {
        var proposalResults = new ArrayList<ProposalResult>();
        for (Input input : inputs) {
            if (input instanceof Input.Propose proposal) {
                proposalResults.add(new ProposalResult.NotLeader(proposal.ticket(), Optional.empty()));
            } else if (input instanceof Input.ChangeMembers change) {
                proposalResults.add(new ProposalResult.NotLeader(change.ticket(), Optional.empty()));
            }
        }
        return proposalResults;
    }

    static List<ReadAnswer> failReads(List<Input> inputs) {
        var answers = new ArrayList<ReadAnswer>();
        for (Input input : inputs) {
            if (input instanceof Input.Read read) {
                answers.add(new ReadAnswer.Failed(read.ticket()));
            }
        }
        return answers;
    }

    static RaftStatus toLeaderlessStatus(RaftStatus lastStatus) {
        return new RaftStatus(
                lastStatus.self(),
                RaftStatus.RoleName.FOLLOWER,
                Optional.empty(),
                lastStatus.term(),
                lastStatus.last(),
                lastStatus.lastChain(),
                lastStatus.commitIndex(),
                lastStatus.knownCommitIndex(),
                lastStatus.base(),
                lastStatus.membership(),
                List.of());
    }
}
