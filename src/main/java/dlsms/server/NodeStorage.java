package dlsms.server;

import dlsms.core.seat.Cluster;
import dlsms.core.seat.Policy;
import dlsms.core.statemachine.PersonalNotices;
import dlsms.core.statemachine.SeatMachine;
import dlsms.core.storage.Backup;
import dlsms.core.storage.Outbox;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksLogStore;
import dlsms.core.storage.SeatStore;
import dlsms.engine.node.Clock;
import dlsms.engine.node.IoThread;
import dlsms.engine.node.LogStore;
import dlsms.engine.node.NodePorts;
import dlsms.engine.node.Peers;
import dlsms.feature.cluster.Backups;
import dlsms.integration.projection.OutboxSearch;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The contents of a node's data folder. */
record NodeStorage(RocksDatabase database, RocksLogStore log, SeatMachine machine) implements AutoCloseable {

    /** Opens the data folder, creating it if necessary. */
    static NodeStorage open(ServerConfig config) {
        DataFolder.make(config.data());
        var database = new RocksDatabase(config.data(), config.id());
        try {
            return new NodeStorage(
                    database, new RocksLogStore(database), new SeatMachine(new SeatStore(database), Policy.DEFAULT));
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** Returns a search over the recent events, which serves as the audit log of a node without PostgreSQL. */
    OutboxSearch events() {
        return new OutboxSearch(new Outbox(database()));
    }

    PersonalNotices notices() {
        return new PersonalNotices(new Outbox(database));
    }

    @Override
    public void close() {
        database.close();
    }

    /** Returns the cluster's identity, or empty until the cluster is initialized. Thread-safe. */
    Optional<Cluster> cluster() {
        return machine.cluster();
    }

    /**
     * Returns the main loop's interfaces to the disk and the network.
     *
     * @param watched wraps the log, for example to time its writes
     */
    NodePorts ports(Peers peers, IoThread io, UnaryOperator<LogStore> watched) {
        return new NodePorts(watched.apply(log), database, machine, peers, Clock.system(), io);
    }

    /** Opens a backup of the current state. Thread-safe. */
    Backups.Source backup() {
        Backup backup = Backup.open(database, InstantSource.system());
        return new Backups.Source() {
            @Override
            public Optional<byte[]> next() {
                return backup.next();
            }

            @Override
            public void close() {
                backup.close();
            }
        };
    }
}
