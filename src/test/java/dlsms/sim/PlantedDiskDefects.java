package dlsms.sim;

import dlsms.core.storage.StateChange;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Injected bugs that involve lost disks and snapshots. */
final class PlantedDiskDefects {
    private PlantedDiskDefects() {}

    /** Makes each node always report the number of its first disk. */
    static Defect disksAreNotToldApart() {
        SortedMap<NodeId, Long> first = new TreeMap<>();
        return new Defect() {
            @Override
            public Envelope onMessage(NodeId from, Envelope envelope) {
                return switch (envelope.message()) {
                    case Message.Appended said -> {
                        first.putIfAbsent(from, said.disk());
                        yield new Envelope(
                                envelope.to(),
                                new Message.Appended(said.term(), said.matchIndex(), said.round(), first.get(from)));
                    }
                    case Message.AppendRejected said ->
                        new Envelope(
                                envelope.to(),
                                new Message.AppendRejected(
                                        said.term(),
                                        said.rejectedIndex(),
                                        said.hint(),
                                        said.round(),
                                        first.getOrDefault(from, said.disk())));
                    case Message.RequestVote said -> envelope;
                    case Message.Vote said -> envelope;
                    case Message.Append said -> envelope;
                    case Message.ReadRequest said -> envelope;
                    case Message.ReadGranted said -> envelope;
                    case Message.TimeoutNow said -> envelope;
                };
            }
        };
    }

    /** Omits the request ids from snapshots. */
    static Defect snapshotsForgetRequests() {
        return mutatingSnapshots(change -> new StateChange(
                change.applied(), change.events(), change.evictedReservations(), List.of(), change.requestsKeptFrom()));
    }

    /** Omits the events from snapshots. */
    static Defect snapshotsForgetEvents() {
        return mutatingSnapshots(change -> new StateChange(
                change.applied(),
                List.of(),
                change.evictedReservations(),
                change.requests(),
                change.requestsKeptFrom()));
    }

    /**
     * Makes a leader replace its own log and state with the snapshot that it sends. In Following.onSnapshot this would
     * take several bugs, because the checks of the role, the commit index and the log each prevent it.
     */
    static Defect leadersInstallWhatTheySend() {
        return new Defect() {
            @Override
            public boolean installsOwnSnapshot() {
                return true;
            }
        };
    }

    private static Defect mutatingSnapshots(UnaryOperator<StateChange> mutation) {
        return new Defect() {
            @Override
            public SimulatedSnapshot onSnapshotSend(SimulatedSnapshot snapshot) {
                return new SimulatedSnapshot(
                        snapshot.meta(),
                        snapshot.changes().stream().map(mutation).toList());
            }
        };
    }
}
