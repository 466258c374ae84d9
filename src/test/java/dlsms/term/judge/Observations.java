package dlsms.term.judge;

import dlsms.core.hours.Calendar;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the checks share: the library's settings and pages, the reservations so far, and the findings. */
final class Observations {

    final LibraryState state;
    final GroundTruth groundTruth;
    final SortedMap<String, Finding> findings = new TreeMap<>();
    final Map<Exemption, Long> exemptions = new EnumMap<>(Exemption.class);
    final Losses losses = new Losses(this);
    final Usage usage = new Usage(this);
    final Turnovers turnovers = new Turnovers(this);
    final Notifications notifications = new Notifications(this);
    final RefusalCheck refusals = new RefusalCheck(this);

    private final Map<Scope, Map<LocalDate, RuleBook.EffectiveRules>> rulesByDay = new HashMap<>();
    private final Map<UserId, SortedMap<ReservationId, Reservation>> reservations = new TreeMap<>();
    private final Map<SeatId, Slot> occupiedSeats = new TreeMap<>();

    /** For each broken seat, the reservation that reported it first. */
    private final Map<SeatId, Reservation> brokenSeats = new TreeMap<>();

    private final Set<ReservationId> interruptedByLibrary = new TreeSet<>();
    private Instant now = Instant.EPOCH;
    private Instant settingsChangedAt = Instant.EPOCH;

    Observations(LibraryState state, GroundTruth facts) {
        this.state = state;
        this.groundTruth = facts;
        Stream.of(Exemption.values()).forEach(each -> exemptions.put(each, 0L));
    }

    void advanceTo(Instant time) {
        now = time;
    }

    Instant now() {
        return now;
    }

    void record(Step step) {
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation reservation = change.record();
            reservation
                    .members()
                    .forEach(member -> reservations
                            .computeIfAbsent(member, any -> new TreeMap<>())
                            .put(reservation.id(), reservation));
            if (change.after().isEmpty()) {
                reservations.get(reservation.user()).remove(reservation.id());
            }
            if (reservation.details().interrupted() && !step.isBy(reservation.user())) {
                interruptedByLibrary.add(reservation.stayId());
            } else if (change.cause() == Cause.EXTENDED
                    && !reservation.details().interrupted()) {
                interruptedByLibrary.remove(reservation.stayId());
            }
            if (change.cause() == Cause.PROBLEM_REPORTED) {
                recordReport(reservation);
            } else if (reservation.status() == Reservation.Status.CHECKED_IN && isManualCheckIn(step)) {
                occupiedSeats.remove(reservation.seat());
                if (step.command() instanceof LibraryCommand.Undo undo) {
                    brokenSeats.computeIfPresent(
                            reservation.seat(), (_, first) -> first.id().equals(undo.reservation()) ? null : first);
                }
            }
        }
        step.changes(Seat.class).stream()
                .filter(change -> change.record().details().retired()
                        || change.before().stream().anyMatch(seat -> seat.isClosedIndefinitelyAt(now))
                                && !change.record().isClosedByStaff(now))
                .forEach(change -> brokenSeats.remove(change.record().id()));
        if (step.command() instanceof LibraryCommand.EndSeatReport end) {
            occupiedSeats.remove(end.seat());
            brokenSeats.remove(end.seat());
        }
        if (step.changesSettings()) {
            settingsChangedAt = now;
            rulesByDay.clear();
        }
        losses.record(step);
        usage.record(step);
        notifications.record(step);
    }

    private static boolean isManualCheckIn(Step step) {
        return step.command() instanceof LibraryCommand.CheckIn
                || step.command() instanceof LibraryCommand.SitDown
                || step.command() instanceof LibraryCommand.Move
                || step.command() instanceof LibraryCommand.Undo
                || step.command() instanceof PresenceCommand.Arrive;
    }

    private void recordReport(Reservation reservation) {
        if (reservation.details().problem().orElseThrow().kind() == SeatProblem.Kind.BROKEN) {
            occupiedSeats.remove(reservation.seat());
            brokenSeats.putIfAbsent(reservation.seat(), reservation);
        } else if (!brokenSeats.containsKey(reservation.seat())) {
            occupiedSeats.put(reservation.seat(), new Slot(now, now.plus(Duration.ofHours(1))));
        }
    }

    /** Notes a broken promise. Only the first finding of each kind is kept. */
    void report(Promise promise, String what, UserId user, Object details) {
        var finding = new Finding(promise, what, user, now, String.valueOf(details));
        findings.putIfAbsent(finding.kind(), finding);
    }

    /** Returns {@code applies}, and counts the exemption if it does. */
    boolean excuses(Exemption exemption, boolean applies) {
        if (applies) {
            exemptions.merge(exemption, 1L, Long::sum);
        }
        return applies;
    }

    /** Returns what the system would answer the user now. A quota's refusal is judged like a real one. */
    Outcome dryRun(UserId user, LibraryCommand command) {
        Outcome outcome = groundTruth.dryRun(user, command);
        refusals.check(command, outcome);
        return outcome;
    }

    /** Returns whether the user could reserve a seat in the same area, or wait for one. */
    boolean mayHaveSeatLike(UserId user, SeatId seat, Slot slot, PartyRequest party) {
        var area = new SeatPreference(Optional.empty(), Scope.of(seat(seat)), List.of(), Optional.empty());
        var criteria = new SeatCriteria(user, slot, List.of(area), party);
        return !(dryRun(user, new LibraryCommand.ReserveAny(criteria, 1, true)) instanceof Outcome.Rejected);
    }

    /** Returns what remains of the user's open reservations that share the seat's limit on the hours held at once. */
    Duration heldTime(UserId user, SeatId seat, Instant start, Predicate<Reservation> filter) {
        Optional<BookingRules> limit = source(BookingRule.OPEN_MINUTES_MAX, user, seat, start);
        return state.reservationsOf(user).stream()
                .filter(each -> each.status().isOpen() && filter.test(each))
                .filter(each -> source(BookingRule.OPEN_MINUTES_MAX, each).equals(limit))
                .map(each -> each.slot().from(now).length())
                .reduce(Duration.ZERO, Duration::plus);
    }

    boolean hasSeatDuring(UserId user, Slot slot) {
        return state.reservationsOf(user).stream()
                .anyMatch(own -> own.status().isOpen() && own.slot().overlaps(slot));
    }

    /** A draw can make an offer and then withdraw it, because a later entry of the same user has won. */
    boolean isOvertaken(Notifications.Notification told) {
        return excuses(
                Exemption.OFFER_OVERTAKEN,
                !state.waitlistEntry(told.entry().id()).equals(Optional.of(told.entry())));
    }

    /** Returns whether a dry run says nothing about what the waitlist may give the user. */
    boolean isExemptFromRules(UserId user) {
        return excuses(
                Exemption.EXEMPT_DESK_STAFF,
                groundTruth.isExempt(user) && !state.rules().all().isEmpty());
    }

    boolean isSuspended(UserId user, SeatId seat) {
        return accountDetails(user).penalties().stream()
                .anyMatch(each -> each.activeSuspensionEnd(now).isPresent()
                        && each.place().contains(seat(seat)));
    }

    boolean wereScreensOffline(SeatId seat, Slot slot) {
        return state.places()
                .details()
                .get(Scope.of(seat(seat)))
                .flatMap(PlaceDetails::screenOutage)
                .filter(outage -> outage.overlaps(slot))
                .isPresent();
    }

    /** Returns when staff last changed rules, opening hours or somebody's group. */
    Instant settingsChangedAt() {
        return settingsChangedAt;
    }

    /** Returns the latest version of each reservation that the user has hosted or confirmed. */
    Collection<Reservation> reservationsOf(UserId user) {
        return reservations.getOrDefault(user, Collections.emptySortedMap()).values();
    }

    /** Returns whether the page has shown the stay as interrupted after something that its user didn't do. */
    boolean wasInterruptedByLibrary(ReservationId stay) {
        return interruptedByLibrary.contains(stay);
    }

    /** Returns whether somebody has told the system that the seat can't be used then. */
    boolean isReported(Seat seat, Slot slot) {
        return seat.hasOpenReport(slot)
                || brokenSeats.containsKey(seat.id())
                        && slot.end()
                                .isAfter(brokenSeats
                                        .get(seat.id())
                                        .details()
                                        .problem()
                                        .orElseThrow()
                                        .time())
                || occupiedSeats.containsKey(seat.id())
                        && occupiedSeats.get(seat.id()).overlaps(slot);
    }

    /** Returns whether the seat is open, and neither reserved, held nor in a turnover that excludes the user. */
    boolean isVacant(UserId user, Seat seat, Slot slot) {
        return !seat.maintenance()
                && !state.schedule(seat.id()).orElseThrow().isInUse(slot)
                && !turnovers.excludes(user, seat.id(), slot)
                && calendar(seat.id()).isOpen(slot.start(), slot.end());
    }

    /** Returns whether the page shows the seat as free, and nobody has a report, an offer or a turn for it. */
    boolean isFree(UserId user, Seat seat, Slot slot) {
        return isVacant(user, seat, slot)
                && !isReported(seat, slot)
                && !notifications.isSomebodysTurn(seat.id(), slot)
                && state.offersOf(seat.id()).stream()
                        .noneMatch(entry -> entry.offer().orElseThrow().slot().overlaps(slot));
    }

    Seat seat(SeatId id) {
        return state.seat(id).orElseThrow();
    }

    Calendar calendar(SeatId seat) {
        return state.calendars().at(seat(seat));
    }

    Scope scope(UserId user, SeatId seat) {
        return new Scope(seat(seat).branch(), seat(seat).area(), User.groupsOf(state.user(user)));
    }

    /** Returns the settings for a user at a seat, on the opening day of a moment. */
    BookingRules settings(UserId user, SeatId seat, Instant moment) {
        return state.rules().at(scope(user, seat), calendar(seat).openingDay(moment));
    }

    BookingRules settings(Reservation reservation) {
        return settings(
                reservation.user(), reservation.seat(), reservation.slot().start());
    }

    Optional<BookingRules> source(BookingRule rule, Reservation reservation) {
        return source(
                rule, reservation.user(), reservation.seat(), reservation.slot().start());
    }

    /** Returns the record that sets a rule for a user at a seat, on the opening day of a moment. */
    Optional<BookingRules> source(BookingRule rule, UserId user, SeatId seat, Instant moment) {
        if (!state.rules().isSet(rule)) {
            return Optional.empty();
        }
        Scope scope = scope(user, seat);
        LocalDate day = state.rules().dependsOnDay() ? calendar(seat).openingDay(moment) : LocalDate.EPOCH;
        return Optional.ofNullable(rulesByDay
                .computeIfAbsent(scope, any -> new HashMap<>())
                .computeIfAbsent(day, any -> state.rules().resolve(scope, day))
                .sources()
                .get(rule));
    }

    /** Returns whether the seat takes its value of a limit from the same place as {@code source}. */
    boolean isUnder(BookingRules source, BookingRule limit, UserId user, SeatId seat, Instant moment) {
        return !state.rules().dependsOnPlace(limit)
                || source(limit, user, seat, moment)
                        .filter(own -> own.scope().equals(source.scope()))
                        .isPresent();
    }

    AccountDetails accountDetails(UserId user) {
        return state.accounts().getOrPlaceholder(user).details();
    }
}
