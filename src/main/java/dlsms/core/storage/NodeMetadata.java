package dlsms.core.storage;

import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.SnapshotMeta;
import java.util.Optional;

/**
 * The records that belong to one node rather than to the replicated state: its identity, its term and vote, and the
 * base of its log. They are added to a staged database before it becomes live.
 *
 * @param owner name of the node; empty if the first node that opens the folder becomes its owner
 */
public record NodeMetadata(
        Optional<String> owner, long disk, HardState hardState, LogBase base, MembershipAt membership) {

    static NodeMetadata from(RocksFolder liveFolder, SnapshotMeta meta) {
        HardState storedHardState = liveFolder
                .get(ColumnFamily.META, MetaKey.HARD_STATE)
                .map(MetaRecords::decodeHardState)
                .orElse(HardState.INITIAL);
        return new NodeMetadata(
                liveFolder
                        .get(ColumnFamily.META, MetaKey.IDENTITY)
                        .map(record -> MetaRecords.decodeText(MetaKey.IDENTITY, record)),
                liveFolder
                        .get(ColumnFamily.META, MetaKey.DISK)
                        .map(record -> MetaRecords.decodeNumber(MetaKey.DISK, record))
                        .orElseGet(RocksDatabase::newDiskId),
                withTermAtLeast(storedHardState, meta.base().position().term()),
                meta.base(),
                meta.membership());
    }

    // Raises the stored term to at least {@code term}, because a node refuses to start if its log has a later term than
    // its hard state. This is safe, because the node has not voted in the later term.
    private static HardState withTermAtLeast(HardState storedHardState, long term) {
        return storedHardState.term() >= term ? storedHardState : new HardState(term, Optional.empty());
    }

    /** Writes the records. When this method returns, they and everything written before are durable. */
    public void writeTo(RocksFolder stagedFolder) {
        RocksBatch batch = stagedFolder.batch();
        owner.ifPresent(
                name -> batch.put(ColumnFamily.META, MetaKey.IDENTITY, MetaRecords.encodeText(MetaKey.IDENTITY, name)));
        batch.put(ColumnFamily.META, MetaKey.DISK, MetaRecords.encodeNumber(MetaKey.DISK, disk));
        batch.put(ColumnFamily.META, MetaKey.HARD_STATE, MetaRecords.encode(hardState));
        batch.put(ColumnFamily.META, MetaKey.BASE, MetaRecords.encode(base));
        Membership members = membership.membership();
        if (!members.equals(Membership.NONE)) {
            byte[] key = MetaKey.members(membership.index());
            batch.put(ColumnFamily.META, key, Frame.wrap(key, members.encode()));
        }
        stagedFolder.writeSynced(batch);
    }
}
