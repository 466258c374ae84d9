package dlsms.sim;

import java.util.SortedMap;

/**
 * The result of a run.
 *
 * @param events the number of events, including those of the final convergence
 * @param faults how often each fault occurred
 * @param checks how often invariants were checked
 * @param accepted the number of accepted commands of {@link PresenceClients}, by kind
 * @param commands the number of accepted commands of all callers, by class
 * @param logHash the hash of all lines of the event log
 */
record Report(
        Scenario scenario,
        long events,
        long micros,
        SortedMap<Fault, Long> faults,
        long checks,
        long committed,
        long terms,
        long reservations,
        long reads,
        SortedMap<String, Long> accepted,
        SortedMap<String, Long> commands,
        long logHash) {

    @Override
    public String toString() {
        return "held in " + micros / 1_000 + " ms: " + events + " events, " + committed + " entries committed, " + terms
                + " terms, " + reservations + " reservations, " + reads + " reads, log hash "
                + Long.toHexString(logHash) + "; " + scenario;
    }
}
