package dlsms.core.rules.administration;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.OwnFeatures;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.state.Capacity;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.TypedText;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.ImportedChanges;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.seating.Displacement;
import dlsms.core.rules.settings.PlaceRules;
import dlsms.core.rules.settings.TypedSpelling;
import dlsms.core.rules.waitlist.OfferWithdrawals;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The import of one list of seats. It moves the reservations of seats that it closes, but never cancels one. */
final class SeatImport {

    private static final String RETIRED_SUFFIX = "\nretired";

    private final RuleContext context;
    private final Policy policy;
    private final OwnFeatures ownFeatures;
    private final Map<Integer, Seat> seatsByNumber = new TreeMap<>();
    private final Map<String, SortedMap<Integer, Seat>> seatsByLabel = new TreeMap<>();
    private final Map<String, String> newPlaceNames = new TreeMap<>(); // the names of new places
    private final ImportedChanges changes = new ImportedChanges();
    private final SortedMap<SeatId, Integer> rowsBySeat = new TreeMap<>(); // for existing seats
    private final TypedSpelling spelling;
    private int seatCount;
    private int rowNumber;

    SeatImport(RuleContext context, Policy policy) {
        this.context = context;
        this.policy = policy;
        this.spelling = new TypedSpelling(context);
        this.ownFeatures = context.state().ownFeatures();
        context.state().seats().forEach(this::addToIndexes);
        seatCount = Capacity.countSeats(context.state());
    }

    private static String labelKey(String branch, String area, String label) {
        return String.join("\n", branch, area, TypedText.comparisonKey(label));
    }

    private static String labelKey(Seat seat) {
        return labelKey(seat.branch(), seat.area(), seat.label())
                + (seat.details().retired() ? RETIRED_SUFFIX : "");
    }

    private void addToIndexes(Seat seat) {
        seatsByNumber.put(seat.number(), seat);
        seatsByLabel.computeIfAbsent(labelKey(seat), label -> new TreeMap<>()).put(seat.number(), seat);
    }

    /** Returns the import's decision. Call it after all rows have been accepted. */
    Decision decision() {
        var displacement = new Displacement(context);
        if (context.has(Behaviour.REPLACEMENT_SEATS)) {
            rowsBySeat
                    .keySet()
                    .forEach(id -> context.state()
                            .seat(id)
                            .filter(before -> !before.equals(seatsByNumber.get(id.value())))
                            .ifPresent(before -> displacement.addSeatChange(before, seatsByNumber.get(id.value()))));
        }
        Optional<Outcome.Rejected> loss = displacement.checkNoLosses(rowsBySeat);
        if (loss.isPresent()) {
            return Decision.of(loss.get());
        }
        List<LibraryEvent> moves = displacement.createEvents();
        return changes.toDecision(rowsBySeat.keySet().stream()
                        .map(id -> seatsByNumber.get(id.value()))
                        .flatMap(seat -> Stream.concat(
                                SeatChangeRules.notifyRemainingUsers(context, seat, moves).stream(),
                                OfferWithdrawals.withdrawOffers(context, seat).stream()))
                        .toList())
                .precededBy(moves)
                .followedBy(spelling.nameNewAreas());
    }

    /** Applies a row. Returns its refusal, or empty if it was accepted. */
    Optional<Outcome.Rejected> applyRow(LibraryCommand.SeatRow row) {
        rowNumber += 1;
        return ownFeatures.checkDefined(row.change().features().keySet()).or(() -> addOrUpdateSeat(row));
    }

    private Optional<Outcome.Rejected> addOrUpdateSeat(LibraryCommand.SeatRow row) {
        LibraryState state = context.state();
        String branch = state.places().resolveBranch(row.branch(), newPlaceNames);
        String area = state.places().resolveArea(branch, row.area(), newPlaceNames);
        Optional<Seat> before = row.seat().isPresent()
                ? Optional.ofNullable(seatsByNumber.get(row.seat().get().value()))
                : findByLabel(branch, area, row);
        if (before.isPresent()) {
            return updateSeat(before.get(), row.change());
        }
        if (row.seat().isPresent()) {
            return Optional.of(Refusal.SEAT_UNKNOWN.rejected());
        }
        if (seatCount >= policy.seatsMax()) {
            return Optional.of(Refusal.limitReached("seatsMax", policy.seatsMax()));
        }
        var id = new SeatId(state.lastIds().seat() + 1 + changes.addedCount());
        var blank = new Seat(id, branch, area, false, false, false, "", SeatDetails.DEFAULT);
        Seat seat = TypedSpelling.keepInTexts(context, row.change().applyTo(blank), row.change());
        Optional<Outcome.Rejected> refusal = PlaceRules.checkPlaceOf(context, seat);
        if (refusal.isPresent()) {
            return refusal;
        }
        spelling.addArea(seat, row.area());
        seatCount += capacityUsedBy(seat);
        changes.add(Cause.SEAT_ADDED, seat);
        addToIndexes(seat);
        return Optional.empty();
    }

    /**
     * Finds the seat with the row's label. A retired seat is found only if the row also says "retired", because a new
     * seat may reuse a retired seat's label.
     */
    private Optional<Seat> findByLabel(String branch, String area, LibraryCommand.SeatRow row) {
        Optional<String> key =
                row.change().label().filter(label -> !label.isBlank()).map(label -> labelKey(branch, area, label));
        boolean marksRetired = row.change().retired().orElse(false);
        return key.flatMap(this::findOldestByKey)
                .or(() -> marksRetired
                        ? key.flatMap(retiredKey -> findOldestByKey(retiredKey + RETIRED_SUFFIX))
                        : Optional.empty());
    }

    private int capacityUsedBy(Seat seat) {
        return Capacity.isCounted(seat) ? 1 : 0;
    }

    private Optional<Seat> findOldestByKey(String key) {
        return seatsByLabel.getOrDefault(key, new TreeMap<>()).values().stream().findFirst();
    }

    private Optional<Outcome.Rejected> updateSeat(Seat before, SeatChange change) {
        Seat after = SeatChangeRules.applyChange(context, before, change);
        Optional<Outcome.Rejected> refusal = SeatChangeRules.check(context, before, after);
        if (refusal.isPresent()) {
            return refusal;
        }
        if (!context.has(Behaviour.REPLACEMENT_SEATS)) {
            int affectedCount =
                    new Displacement(context).addSeatChange(before, after).affectedCount();
            if (affectedCount > 0) {
                return Optional.of(Refusal.SEAT_HAS_RESERVATIONS.rejected(affectedCount));
            }
        }
        seatCount += capacityUsedBy(after) - capacityUsedBy(before);
        if (capacityUsedBy(after) > capacityUsedBy(before) && seatCount > policy.seatsMax()) {
            return Optional.of(Refusal.limitReached("seatsMax", policy.seatsMax()));
        }
        changes.update(Cause.SEAT_CHANGED, before, after);
        changes.addEvents(SeatChangeRules.notifyLoanHolders(context, before, after));
        rowsBySeat.put(before.id(), rowNumber);
        seatsByLabel.getOrDefault(labelKey(before), new TreeMap<>()).remove(before.number());
        addToIndexes(after);
        return Optional.empty();
    }
}
