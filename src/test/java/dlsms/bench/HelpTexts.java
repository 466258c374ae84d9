package dlsms.bench;

/** Explanations that {@code --help} prints below the options of both benchmarks. */
final class HelpTexts {

    static final String WORKLOADS = """

            Workloads:
              morning            students open the page and tap for a seat, through nginx
                                 with TLS. It has its own options and its own table
              calls              every method over HTTP and gRPC, and the librarians'
                                 commands, on one node. It has its own options and table
              reserve            an hour that nobody else wants
              reserve-once       the same with a request id
              contend            ten calls for each hour of 50 seats: nine of ten get a
                                 conflict, which is no error
              read-linearizable  whether a seat is free
              read-stale         the same, from the state of the node that is asked
              read-area          the 25 seats of an area, linearizable
              mixed              nine read-linearizable, then one reserve; p50 is that of
                                 the reads, p99 that of the reservations
              students           a hundred students reserve by themselves and cancel the
                                 oldest of ten
              students-ruled     the same with opening hours and a full set of rules
              rush               many clients try to get the same slots; a refused one
                                 retries when it was told to. Afterwards each slot must
                                 have been given once
            """;

    static final String COLUMNS = """

            Columns:
              per s              calls that were done or got a conflict
              p50 ... max        milliseconds as the client sees them
              confl. %%, errors   share of conflicts; refused or failed calls
              CPU us, leader, gener.
                                 microseconds of processor time per call: of all servers, of
                                 the leader, of the generator
              syncs/s, ent/sync  synced writes of the log over all nodes; entries in each
              B sent             bytes that all servers together sent per call
              GC ms/s            pauses for garbage collection, summed
              RSS MiB            memory of the largest server at the end
            - means unknown, for example for nodes on other machines. The JSON also has each
            window and the processor time of each kind of thread.
            """;

    private HelpTexts() {}
}
