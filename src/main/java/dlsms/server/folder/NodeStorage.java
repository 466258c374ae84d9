package dlsms.server.folder;

import dlsms.core.backup.Backup;
import dlsms.core.model.Cluster;
import dlsms.core.model.Policy;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.Outbox;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksLogStore;
import dlsms.engine.port.Clock;
import dlsms.engine.port.IoThread;
import dlsms.engine.port.LogStore;
import dlsms.engine.port.NodePorts;
import dlsms.engine.port.Peers;
import dlsms.feature.cluster.Backups;
import dlsms.integration.projection.OutboxSearch;
import dlsms.server.config.ServerConfig;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The contents of a node's data folder. */
public record NodeStorage(RocksDatabase database, RocksLogStore log, LibraryMachine machine) implements AutoCloseable {

    /** Opens the data folder, creating it if necessary. */
    public static NodeStorage open(ServerConfig config) {
        DataFolder.create(config.dataDir());
        var database = new RocksDatabase(config.dataDir(), config.id());
        try {
            return new NodeStorage(
                    database,
                    new RocksLogStore(database),
                    new LibraryMachine(new LibraryStore(database), Policy.DEFAULT));
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** Returns a search over the recent events, which serves as the audit log of a node without PostgreSQL. */
    public OutboxSearch outboxSearch() {
        return new OutboxSearch(new Outbox(database()));
    }

    public PersonalNotices notices() {
        return new PersonalNotices(new Outbox(database));
    }

    @Override
    public void close() {
        database.close();
    }

    /** Returns the cluster's identity, or empty until the cluster is initialized. Thread-safe. */
    public Optional<Cluster> cluster() {
        return machine.cluster();
    }

    /**
     * Returns the main loop's interfaces to the disk and the network.
     *
     * @param logDecorator wraps the log, for example to time its writes
     */
    public NodePorts createNodePorts(Peers peers, IoThread io, UnaryOperator<LogStore> logDecorator) {
        return new NodePorts(logDecorator.apply(log), database, machine, peers, Clock.system(), io);
    }

    /** Opens a backup of the current state. Thread-safe. */
    public Backups.Source openBackup() {
        Backup backup = Backup.open(database, InstantSource.system());
        return new Backups.Source() {
            @Override
            public Optional<byte[]> next() {
                return backup.nextPiece();
            }

            @Override
            public void close() {
                backup.close();
            }
        };
    }
}
