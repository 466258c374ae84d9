package dlsms.core.rules.administration;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.eligibility.LocalDayRules;
import dlsms.core.rules.loans.LoanZoneChange;
import dlsms.core.rules.seating.Displacement;
import dlsms.core.rules.settings.HoursChange;
import dlsms.core.rules.waitlist.OfferWithdrawals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Sets opening hours. {@link LocalDayRules} checks reservations against them. */
public final class OpeningHoursRules {

    private OpeningHoursRules() {}

    public static Decision setHours(RuleContext context, LibraryCommand.SetOpeningHours command) {
        Calendars after = context.state().calendars();
        List<Scope> scopes = new ArrayList<>();
        for (LibraryCommand.SetOpeningHours part : command.parts()) {
            Optional<Outcome.Rejected> unknownPlace = checkPlaces(context, part);
            if (unknownPlace.isPresent()) {
                return Decision.of(unknownPlace.get());
            }
            Scope scope = context.state().places().find(part.scope()).orElseThrow();
            var change = new HoursChange(after, part.with(part.specialDays().at(scope), part.within()));
            if (change.refusal().isPresent()) {
                return Decision.of(change.refusal().get());
            }
            after = change.after();
            scopes.add(scope);
        }
        return setResolved(context, command, scopes, after);
    }

    private static Optional<Outcome.Rejected> checkPlaces(RuleContext context, LibraryCommand.SetOpeningHours part) {
        return context.checkPlace(part.scope()).or(() -> {
            Scope scope = context.state().places().find(part.scope()).orElseThrow();
            boolean areWithin = part.within().stream()
                    .map(SpecialDays::scope)
                    .allMatch(place ->
                            scope.strictlyEncloses(place) && context.state().hasPlace(place));
            return areWithin ? Optional.empty() : Optional.of(Refusal.AREA_UNKNOWN.rejected());
        });
    }

    /** @param scopes the places of the command's parts */
    private static Decision setResolved(
            RuleContext context, LibraryCommand.SetOpeningHours command, List<Scope> scopes, Calendars after) {
        Calendars before = context.state().calendars();
        Scope scope = scopes.getFirst();
        List<Scope> otherChanged = Stream.concat(Stream.of(Scope.ALL), after.placesWithin(Scope.ALL).stream())
                .filter(place -> !place.equals(scope) && !after.get(place).equals(before.get(place)))
                .toList();
        List<Seat> seats = context.state().seats().stream()
                .filter(seat -> scopes.stream().anyMatch(place -> place.contains(seat)))
                .toList();
        List<Scope> changedPlaces =
                Stream.concat(Stream.of(scope), otherChanged.stream()).toList();
        List<LibraryEvent> loanEvents = convertLoans(context, changedPlaces, after);
        Displacement displacement = findAffected(context, seats, changedPlaces, after, loanEvents);
        if (!command.cancelReservations()
                && !command.cancelAll()
                && !displacement.losses().isEmpty()) {
            return Decision.of(Refusal.CLOSING_HITS_RESERVATIONS.rejected(
                    displacement.losses().size()));
        }
        if (displacement.affectedCount() + displacement.zoneChangedCount() > Displacement.AFFECTED_RESERVATIONS_MAX) {
            return Decision.of(Refusal.limitReached("closingCancelsMax", Displacement.AFFECTED_RESERVATIONS_MAX));
        }
        List<LibraryEvent> events = new ArrayList<>(
                command.cancelAll() ? displacement.createEventsWithoutMoves() : displacement.createEvents());
        Decision settingsDecision = store(scope, before, after);
        events.addAll(settingsDecision.events());
        otherChanged.forEach(place -> events.addAll(store(place, before, after).events()));
        events.addAll(loanEvents);
        List<WaitlistEntry> withdrawn =
                recordsBefore(loanEvents, WaitlistEntry.class).toList();
        events.addAll(withdrawOffers(context, seats, after, withdrawn));
        return new Decision(settingsDecision.outcome(), List.copyOf(events));
    }

    private static List<LibraryEvent> convertLoans(RuleContext context, List<Scope> changedPlaces, Calendars after) {
        Calendars before = context.state().calendars();
        boolean changesZone = changedPlaces.stream()
                .anyMatch(
                        place -> !before.at(place).zone().equals(after.at(place).zone()));
        return changesZone && context.has(Behaviour.LOCAL_LOAN_PERIODS)
                ? LoanZoneChange.events(context, after)
                : List.of();
    }

    private static <R> Stream<R> recordsBefore(List<LibraryEvent> events, Class<R> type) {
        return events.stream()
                .flatMap(event -> event.recordChange().flatMap(LibraryEvent.Changed::before).stream())
                .filter(type::isInstance)
                .map(type::cast);
    }

    private static Decision store(Scope place, Calendars before, Calendars after) {
        OpeningHours hours = after.get(place).orElseThrow();
        return Decision.ofSettings(Cause.OPENING_HOURS_SET, before.get(place), hours, hours.isEmpty());
    }

    /**
     * Withdraws the offers for times that are now closed. Their users keep their positions on the waitlist.
     *
     * @param withdrawn the entries whose offers this command has already withdrawn
     */
    private static List<LibraryEvent> withdrawOffers(
            RuleContext context, List<Seat> seats, Calendars newCalendars, List<WaitlistEntry> withdrawn) {
        return seats.stream()
                .filter(seat -> !context.state().offersOf(seat.id()).isEmpty())
                .flatMap(seat -> OfferWithdrawals.withdrawOffers(
                        context,
                        seat.id(),
                        (entry, remainingSlot) -> !withdrawn.contains(entry)
                                && OfferWithdrawals.isOfferUnusable(newCalendars.at(seat), entry, remainingSlot))
                        .stream())
                .toList();
    }

    private static Displacement findAffected(
            RuleContext context,
            List<Seat> seats,
            List<Scope> changedPlaces,
            Calendars newCalendars,
            List<LibraryEvent> loanEvents) {
        Calendars oldCalendars = context.state().calendars();
        Slot period = changedPlaces.stream()
                .map(place ->
                        OpeningHours.affectedPeriod(oldCalendars.get(place), newCalendars.get(place), context.now()))
                .reduce(Slot::union)
                .orElseThrow();
        var displacement = new Displacement(context, newCalendars);
        Set<SeatId> lentSeats = new TreeSet<>();
        for (LibraryEvent event : loanEvents) {
            if (event instanceof LibraryEvent.Changed changed && changed.record() instanceof Seat lent) {
                displacement.addSeatChange((Seat) changed.before().orElseThrow(), lent); // covers the new hours too
                lentSeats.add(lent.id());
            }
        }
        seats.stream()
                .filter(seat -> !lentSeats.contains(seat.id()))
                .forEach(seat -> displacement.addHoursChange(seat, period));
        return displacement;
    }

    /** Replaces the table of a time zone's offsets in every place that uses the zone. */
    public static Decision updateZoneOffsets(RuleContext context, LibraryCommand.RenewTimeZone command) {
        ZoneOffsets newOffsets = command.zone();
        return new Decision(
                new Outcome.Done(),
                context.state().calendars().all().stream()
                        .filter(each -> each.zone()
                                .filter(zone -> zone.zone().equals(newOffsets.zone()) && !zone.equals(newOffsets))
                                .isPresent())
                        .<LibraryEvent>map(each -> LibraryEvent.Changed.updated(
                                Cause.TIME_ZONE_RENEWED,
                                each,
                                new OpeningHours(each.number(), each.scope(), Optional.of(newOffsets), each.hours())))
                        .toList());
    }
}
