package dlsms.core.rules.administration;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.eligibility.LocalDayRules;
import dlsms.core.rules.seating.Displacement;
import dlsms.core.rules.settings.HoursChange;
import dlsms.core.rules.waitlist.OfferWithdrawals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
        Displacement displacement = findAffected(context, seats, scope, otherChanged, after);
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
        events.addAll(withdrawOffers(context, seats, after));
        return new Decision(settingsDecision.outcome(), List.copyOf(events));
    }

    private static Decision store(Scope place, Calendars before, Calendars after) {
        OpeningHours hours = after.get(place).orElseThrow();
        return Decision.ofSettings(Cause.OPENING_HOURS_SET, before.get(place), hours, hours.isEmpty());
    }

    /** Withdraws the offers for times that are now closed. Their users keep their positions on the waitlist. */
    private static List<LibraryEvent> withdrawOffers(RuleContext context, List<Seat> seats, Calendars newCalendars) {
        return seats.stream()
                .filter(seat -> !context.state().offersOf(seat.id()).isEmpty())
                .flatMap(seat -> OfferWithdrawals.withdrawOffers(
                        context,
                        seat.id(),
                        (entry, remainingSlot) ->
                                OfferWithdrawals.isOfferUnusable(newCalendars.at(seat), entry, remainingSlot))
                        .stream())
                .toList();
    }

    private static Displacement findAffected(
            RuleContext context, List<Seat> seats, Scope scope, List<Scope> otherChanged, Calendars newCalendars) {
        Calendars oldCalendars = context.state().calendars();
        Slot period = Stream.concat(Stream.of(scope), otherChanged.stream())
                .map(place ->
                        OpeningHours.affectedPeriod(oldCalendars.get(place), newCalendars.get(place), context.now()))
                .reduce(Slot::union)
                .orElseThrow();
        var displacement = new Displacement(context, newCalendars);
        seats.forEach(seat -> displacement.addHoursChange(seat, period));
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
