package dlsms.core.rules.administration;

import dlsms.core.hours.Hours;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Outcome;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.eligibility.LocalDayRules;
import dlsms.core.rules.seating.Displacement;
import dlsms.core.rules.waitlist.OfferWithdrawals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Sets opening hours. {@link LocalDayRules} checks reservations against them. */
public final class OpeningHoursRules {

    /** The maximum number of special days per place. */
    static final int SPECIAL_DAYS_MAX = 1_000;

    /** The maximum number of reservations that one change may shorten, cancel or shift to different local times. */
    static final int AFFECTED_RESERVATIONS_MAX = 10_000;

    private OpeningHoursRules() {}

    public static Decision setHours(RuleContext context, LibraryCommand.SetOpeningHours command) {
        return context.withResolvedScope(command.scope(), scope -> setHours(context, command, scope));
    }

    private static Decision setHours(RuleContext context, LibraryCommand.SetOpeningHours command, Scope scope) {
        Calendars calendars = context.state().calendars();
        Optional<Integer> number = calendars.recordNumberFor(scope);
        if (number.isEmpty()) {
            return Decision.of(Refusal.limitReached("openingHoursMax", PlaceRecord.RECORD_NUMBER_MAX));
        }
        Optional<OpeningHours> before = calendars.get(scope);
        OpeningHours after = applyChange(
                before.orElseGet(() -> new OpeningHours(number.get(), scope, Optional.empty(), Hours.NONE)), command);
        return after.hours().special().size() > SPECIAL_DAYS_MAX
                ? Decision.of(Refusal.limitReached("specialDaysMax", SPECIAL_DAYS_MAX))
                : setHours(context, command, before, after);
    }

    private static OpeningHours applyChange(OpeningHours before, LibraryCommand.SetOpeningHours command) {
        var specialDays = new TreeMap<>(before.hours().special());
        specialDays.putAll(command.special());
        command.usualAgain().forEach(specialDays::remove);
        return command.usual()
                .map(regular -> new OpeningHours(
                        before.number(), before.scope(), regular.zone(), new Hours(regular.week(), specialDays)))
                .orElseGet(() -> new OpeningHours(
                        before.number(),
                        before.scope(),
                        before.zone(),
                        new Hours(before.hours().week(), specialDays)));
    }

    private static Decision setHours(
            RuleContext context,
            LibraryCommand.SetOpeningHours command,
            Optional<OpeningHours> before,
            OpeningHours after) {
        Displacement displacement = findAffected(context, before, after);
        if (displacement.affectedCount() > 0 && !command.cancelReservations()) {
            return Decision.of(Refusal.CLOSING_HITS_RESERVATIONS.rejected(displacement.affectedCount()));
        }
        if (displacement.affectedCount() + displacement.zoneChangedCount() > AFFECTED_RESERVATIONS_MAX) {
            return Decision.of(Refusal.limitReached("closingCancelsMax", AFFECTED_RESERVATIONS_MAX));
        }
        List<LibraryEvent> events = new ArrayList<>(displacement.createEvents());
        boolean isEmpty = after.zone().isEmpty() && after.hours().isEmpty();
        Decision settingsDecision = Decision.ofSettings(Cause.OPENING_HOURS_SET, before, after, isEmpty);
        events.addAll(settingsDecision.events());
        events.addAll(withdrawOffers(context, after));
        return new Decision(settingsDecision.outcome(), List.copyOf(events));
    }

    /** Withdraws the offers for times that are now closed. Their users keep their positions on the waitlist. */
    private static List<LibraryEvent> withdrawOffers(RuleContext context, OpeningHours after) {
        Calendars newCalendars = context.state().calendars().with(after);
        return context.state().seats().stream()
                .filter(seat -> after.scope().contains(seat)
                        && !context.state().offersOf(seat.id()).isEmpty())
                .flatMap(seat -> OfferWithdrawals.withdrawOffers(
                        context,
                        seat.id(),
                        (entry, remainingSlot) ->
                                OfferWithdrawals.isOfferUnusable(newCalendars.at(seat), entry, remainingSlot))
                        .stream())
                .toList();
    }

    private static Displacement findAffected(RuleContext context, Optional<OpeningHours> before, OpeningHours after) {
        Slot period = OpeningHours.affectedPeriod(before, Optional.of(after), context.now());
        Calendars newCalendars = context.state().calendars().with(after);
        var displacement = new Displacement(context);
        context.state().seats().stream()
                .filter(after.scope()::contains)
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
