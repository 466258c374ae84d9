package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Capacity;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.TypedText;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The import of one list of seats. */
final class SeatImport {

    private static final String RETIRED = "\nretired";

    private final RuleContext context;
    private final Policy policy;
    private final Map<Integer, Seat> byNumber = new TreeMap<>();
    private final Map<String, SortedMap<Integer, Seat>> byLabel = new TreeMap<>();
    private final Map<String, String> names = new TreeMap<>(); // the names of new places
    private final ImportedChanges changes = new ImportedChanges();
    private final SortedSet<Integer> changed = new TreeSet<>();
    private int counted;

    SeatImport(RuleContext context, Policy policy) {
        this.context = context;
        this.policy = policy;
        context.state().seats().forEach(this::keep);
        counted = Capacity.seats(context.state());
    }

    private static String key(String branch, String area, String label) {
        return String.join("\n", branch, area, TypedText.key(label));
    }

    private static String key(Seat seat) {
        return key(seat.branch(), seat.area(), seat.label()) + (seat.details().retired() ? RETIRED : "");
    }

    private void keep(Seat seat) {
        byNumber.put(seat.number(), seat);
        byLabel.computeIfAbsent(key(seat), label -> new TreeMap<>()).put(seat.number(), seat);
    }

    /** Returns the import's decision. Call it after all rows have been accepted. */
    Decision decision() {
        return changes.decision(changed.stream()
                .flatMap(number -> ClosingRules.waitOn(context, byNumber.get(number)).stream())
                .toList());
    }

    /** Applies a row. Returns its refusal, or empty if it was accepted. */
    Optional<Outcome.Rejected> take(SeatCommand.SeatRow row) {
        SeatState state = context.state();
        String branch = state.places().branch(row.branch(), names);
        String area = state.places().area(row.area(), names);
        Optional<Seat> before = row.seat().isPresent()
                ? Optional.ofNullable(byNumber.get(row.seat().get().value()))
                : labelled(branch, area, row);
        if (before.isPresent()) {
            return change(before.get(), row.change());
        }
        if (row.seat().isPresent()) {
            return Optional.of(Refusal.SEAT_UNKNOWN.rejected());
        }
        if (counted >= policy.seatsMax()) {
            return Optional.of(Refusal.limitReached("seatsMax", policy.seatsMax()));
        }
        var id = new SeatId(state.lastIds().seat() + 1 + changes.added());
        Seat seat = row.change().of(new Seat(id, branch, area, false, false, false, "", SeatDetails.USUAL));
        counted += count(seat);
        changes.add(Cause.SEAT_ADDED, seat);
        keep(seat);
        return Optional.empty();
    }

    /**
     * Finds the seat with the row's label. Labels can be reused, so a retired seat matches only a row that marks it as
     * retired.
     */
    private Optional<Seat> labelled(String branch, String area, SeatCommand.SeatRow row) {
        Optional<String> key =
                row.change().label().filter(label -> !label.isBlank()).map(label -> key(branch, area, label));
        boolean retires = row.change().retired().orElse(false);
        return key.flatMap(this::oldest)
                .or(() -> retires ? key.flatMap(gone -> oldest(gone + RETIRED)) : Optional.empty());
    }

    private int count(Seat seat) {
        return Capacity.counts(context.state(), seat) ? 1 : 0;
    }

    private Optional<Seat> oldest(String key) {
        return byLabel.getOrDefault(key, new TreeMap<>()).values().stream().findFirst();
    }

    private Optional<Outcome.Rejected> change(Seat before, SeatChange change) {
        Seat after = ClosingRules.changed(context, before, change);
        Optional<Outcome.Rejected> refused = ClosingRules.refused(context, before, after);
        if (refused.isPresent()) {
            return refused;
        }
        int hit = new Displacement(context).seatChanges(before, after).count();
        if (hit > 0) {
            return Optional.of(Refusal.SEAT_HAS_RESERVATIONS.rejected(hit));
        }
        counted += count(after) - count(before);
        if (count(after) > count(before) && counted > policy.seatsMax()) {
            return Optional.of(Refusal.limitReached("seatsMax", policy.seatsMax()));
        }
        changes.change(Cause.SEAT_CHANGED, before, after);
        changes.addEvents(ClosingRules.loansClosed(context, before, after));
        changed.add(before.number());
        byLabel.getOrDefault(key(before), new TreeMap<>()).remove(before.number());
        keep(after);
        return Optional.empty();
    }
}
