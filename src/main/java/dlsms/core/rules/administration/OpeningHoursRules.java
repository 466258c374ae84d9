package dlsms.core.rules.administration;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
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

    /** The maximum number of reservations that one change may shorten, cancel or shift to different local times. */
    static final int AFFECTED_RESERVATIONS_MAX = 10_000;

    private OpeningHoursRules() {}

    public static Decision setHours(RuleContext context, LibraryCommand.SetOpeningHours command) {
        return context.withResolvedScope(command.scope(), scope -> {
            boolean areWithin = command.within().stream()
                    .map(SpecialDays::scope)
                    .allMatch(place ->
                            scope.strictlyEncloses(place) && context.state().hasPlace(place));
            return areWithin
                    ? setResolved(context, command.with(command.specialDays().at(scope), command.within()))
                    : Decision.of(Refusal.AREA_UNKNOWN.rejected());
        });
    }

    private static Decision setResolved(RuleContext context, LibraryCommand.SetOpeningHours command) {
        Calendars before = context.state().calendars();
        var change = new HoursChange(before, command);
        if (change.refusal().isPresent()) {
            return Decision.of(change.refusal().get());
        }
        Calendars after = change.after();
        Scope scope = command.scope();
        List<Scope> changedWithin = after.placesWithin(scope).stream()
                .filter(place -> !after.get(place).equals(before.get(place)))
                .toList();
        Displacement displacement = findAffected(context, scope, changedWithin, after);
        if (displacement.affectedCount() > 0 && !command.cancelReservations()) {
            return Decision.of(Refusal.CLOSING_HITS_RESERVATIONS.rejected(displacement.affectedCount()));
        }
        if (displacement.affectedCount() + displacement.zoneChangedCount() > AFFECTED_RESERVATIONS_MAX) {
            return Decision.of(Refusal.limitReached("closingCancelsMax", AFFECTED_RESERVATIONS_MAX));
        }
        List<LibraryEvent> events = new ArrayList<>(displacement.createEvents());
        Decision settingsDecision = store(scope, before, after);
        events.addAll(settingsDecision.events());
        changedWithin.forEach(place -> events.addAll(store(place, before, after).events()));
        events.addAll(withdrawOffers(context, scope, after));
        return new Decision(settingsDecision.outcome(), List.copyOf(events));
    }

    private static Decision store(Scope place, Calendars before, Calendars after) {
        OpeningHours hours = after.get(place).orElseThrow();
        return Decision.ofSettings(Cause.OPENING_HOURS_SET, before.get(place), hours, hours.isEmpty());
    }

    /** Withdraws the offers for times that are now closed. Their users keep their positions on the waitlist. */
    private static List<LibraryEvent> withdrawOffers(RuleContext context, Scope scope, Calendars newCalendars) {
        return context.state().seats().stream()
                .filter(seat -> scope.contains(seat)
                        && !context.state().offersOf(seat.id()).isEmpty())
                .flatMap(seat -> OfferWithdrawals.withdrawOffers(
                        context,
                        seat.id(),
                        (entry, remainingSlot) ->
                                OfferWithdrawals.isOfferUnusable(newCalendars.at(seat), entry, remainingSlot))
                        .stream())
                .toList();
    }

    private static Displacement findAffected(
            RuleContext context, Scope scope, List<Scope> changedWithin, Calendars newCalendars) {
        Calendars oldCalendars = context.state().calendars();
        Slot period = Stream.concat(Stream.of(scope), changedWithin.stream())
                .map(place ->
                        OpeningHours.affectedPeriod(oldCalendars.get(place), newCalendars.get(place), context.now()))
                .reduce(Slot::union)
                .orElseThrow();
        var displacement = new Displacement(context);
        context.state().seats().stream()
                .filter(scope::contains)
                .forEach(seat -> displacement.addHoursChange(seat, newCalendars.at(seat), period));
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
