package dlsms.core.storage;

import dlsms.engine.raft.NodeId;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The owner and the disk id recorded in a data folder's database.
 *
 * @param owner name of the node; empty in a new folder
 * @param disk the folder's id, greater than 0; empty in a new folder, or one created before folders had ids
 */
record FolderIdentity(Optional<String> owner, Optional<Long> disk) {

    static FolderIdentity read(RocksFolder folder) {
        return new FolderIdentity(
                folder.get(ColumnFamily.META, MetaKey.IDENTITY)
                        .map(record -> MetaRecords.decodeText(MetaKey.IDENTITY, record)),
                folder.get(ColumnFamily.META, MetaKey.DISK)
                        .map(record -> MetaRecords.decodeNumber(MetaKey.DISK, record)));
    }

    /** Returns whether both the owner and the disk id are present. */
    boolean isComplete() {
        return owner.isPresent() && disk.isPresent();
    }

    /** @throws WrongDataFolderException if the folder belongs to another node */
    void requireOwner(NodeId self, Path dataDir) {
        owner.filter(actualOwner -> !actualOwner.equals(self.value())).ifPresent(actualOwner -> {
            throw new WrongDataFolderException(
                    "data folder " + dataDir + " belongs to node " + actualOwner + ", not to node " + self);
        });
    }

    /**
     * Checks that the folder's disk id is {@code expected}. A different disk would lack the votes and entries that this
     * process has acknowledged.
     *
     * @throws WrongDataFolderException if the disk id differs
     */
    void requireDiskId(long expected, Path dataDir) {
        if (!isComplete() || disk.get() != expected) {
            throw new WrongDataFolderException("data folder " + dataDir + " is not the one that this node began with: "
                    + "its disk number is " + disk.map(Object::toString).orElse("missing") + ", expected " + expected);
        }
    }

    void put(RocksBatch batch) {
        owner.ifPresent(
                name -> batch.put(ColumnFamily.META, MetaKey.IDENTITY, MetaRecords.encodeText(MetaKey.IDENTITY, name)));
        disk.ifPresent(
                number -> batch.put(ColumnFamily.META, MetaKey.DISK, MetaRecords.encodeNumber(MetaKey.DISK, number)));
    }
}
