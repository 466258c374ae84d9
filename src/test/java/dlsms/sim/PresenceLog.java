package dlsms.sim;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.engine.port.Answer;
import dlsms.engine.raft.LogEntry;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Passes the commands of the {@link PresenceClients} and their outcomes to the invariants, once each and in log order.
 */
final class PresenceLog {

    /** A command that was not refused. */
    record Accepted(long index, LibraryCommand command, Outcome outcome) {

        /** Returns the reservations contained in the outcome. */
        List<Reservation> reservations() {
            return switch (outcome) {
                case Outcome.Reserved(Reservation one) -> List.of(one);
                case Outcome.CheckedIn(Reservation one) -> List.of(one);
                case Outcome.Changed(Reservation one) -> List.of(one);
                case Outcome.ReservedSeveral(List<Reservation> several) -> several;
                default -> List.of();
            };
        }
    }

    private record Applied(LogEntry entry, Answer answer) {}

    private final PresenceInvariants presence;
    private final RoomInvariants rooms;

    // Entries that wait for the outcome of an earlier entry. A node may crash after storing an entry's effect but
    // before its outcome is observed, and then another node must apply it first.
    private final SortedMap<Long, Applied> waiting = new TreeMap<>();
    private final SortedSet<String> requests = new TreeSet<>();
    private final SortedMap<String, Long> accepted = new TreeMap<>();
    private long lastIndex;

    PresenceLog(InvariantChecker watch) {
        this.rooms = new RoomInvariants(watch);
        this.presence = new PresenceInvariants(watch);
    }

    /** Returns the number of accepted commands of each kind. */
    SortedMap<String, Long> accepted() {
        return new TreeMap<>(accepted);
    }

    void recordApplied(LogEntry entry, Answer answer) {
        waiting.put(entry.index(), new Applied(entry, answer));
        while (waiting.containsKey(lastIndex + 1)) {
            lastIndex += 1;
            Applied next = waiting.remove(lastIndex);
            if (next.entry().kind() == LogEntry.Kind.COMMAND) {
                dispatch(CommandCodec.decode(next.entry().command()), next.answer());
            }
        }
    }

    private void dispatch(Request request, Answer answer) {
        if (!request.requestId().startsWith(PresenceClients.NAME) || !requests.add(request.requestId())) {
            return;
        }
        var done = new Accepted(
                lastIndex, request.command(), CommandAnswer.of(answer).outcome());
        if (!(done.outcome() instanceof Outcome.Rejected)) {
            accepted.merge(kind(done), 1L, Long::sum);
            rooms.onAccepted(done);
            presence.onAccepted(done, rooms::isRoom);
        }
    }

    private static String kind(Accepted done) {
        String name = done.command().getClass().getSimpleName();
        return switch (done.command()) {
            case LibraryCommand.CheckIn in ->
                name + " "
                        + done.reservations().stream()
                                .flatMap(each -> each.details().proof().stream())
                                .map(proof -> proof.apiName())
                                .findFirst()
                                .orElse("unproven");
            case PresenceCommand.PassGate pass when done.outcome() instanceof Outcome.Done -> name + " outdated";
            case PartyCommand.AnswerInvitation answer -> name + (answer.accepted() ? " yes" : " no");
            case PartyCommand.DecideApproval decide -> name + (decide.approved() ? " yes" : " no");
            default ->
                done.reservations().stream()
                                        .anyMatch(
                                                each -> each.details().origin().isPresent())
                                && done.command() instanceof PresenceCommand
                        ? name + " after release"
                        : name;
        };
    }

    /** Checks a state, unless the outcomes of some of its entries are still unknown. */
    void check(long index, LibraryState state) {
        if (index <= lastIndex) {
            presence.check(index, state);
            rooms.check(state);
        }
    }
}
