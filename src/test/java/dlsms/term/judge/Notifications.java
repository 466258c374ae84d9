package dlsms.term.judge;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Offer;
import dlsms.core.model.Reservation;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.WaitlistMark;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.WaitlistId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Knows whom the waitlist has told of a free seat, with or without an offer, and how long others must then wait. */
final class Notifications {

    private final Observations observations;
    private final Turns turns;
    private final Map<WaitlistId, Notification> byEntry = new HashMap<>();
    private final List<Notification> withoutOffer = new ArrayList<>();
    private final List<Notification> latest = new ArrayList<>();
    private final List<Notification> latestTurns = new ArrayList<>();

    /** @param isRuled whether a rule says how long the offer lasts */
    record Notification(WaitlistEntry entry, SeatId seat, Slot slot, Instant time, boolean isRuled) {}

    Notifications(Observations observations) {
        this.observations = observations;
        this.turns = new Turns(observations);
    }

    void record(Step step) {
        latest.clear();
        latestTurns.clear();
        turns.record(step);
        withoutOffer.removeIf(each -> !endOfTurn(each).isAfter(step.time()));
        for (LibraryEvent event : step.events()) {
            if (event instanceof LibraryEvent.WaiterNotified told
                    && !(step.command() instanceof LibraryCommand.Notify)) {
                record(step, told.entry(), told.seat());
            }
        }
    }

    private void record(Step step, WaitlistEntry entry, SeatId seat) {
        Slot slot = step.remainder(entry.offer()
                .map(Offer::slot)
                .or(() -> entry.turn().map(WaitlistMark.Turn::slot))
                .or(entry::requestedPeriod)
                .orElseGet(() -> freedTime(step, seat)));
        BookingRules settings = observations.settings(entry.user(), seat, slot.start());
        boolean isRuled = settings.isEnabled(BookingRule.HOLD_MINUTES) || settings.has(BookingRule.OFFER_MINUTES);
        var notification = new Notification(entry, seat, slot, step.time(), isRuled);
        turns.begin(notification);
        latestTurns.add(notification);
        if (entry.offer().isPresent() || entry.getsStandingOffers()) {
            latest.add(notification);
        }
        byEntry.put(entry.id(), notification);
        if (entry.offer().isEmpty()) {
            withoutOffer.add(notification);
        }
    }

    private static Slot freedTime(Step step, SeatId seat) {
        return step.changes(Reservation.class).stream()
                .flatMap(change -> change.before().stream())
                .filter(each -> each.seat().equals(seat))
                .map(Reservation::slot)
                .findFirst()
                .orElse(new Slot(step.time(), step.time().plus(Turns.DEFAULT_LENGTH)));
    }

    /** Returns the notifications of the step that is being judged. */
    List<Notification> latest() {
        return latest;
    }

    /** Like {@link #latest}, but includes the original API's notifications, which name no time. */
    List<Notification> latestTurns() {
        return latestTurns;
    }

    /** Returns the notifications without an offer whose users still have their turn. */
    List<Notification> withoutOffer() {
        return withoutOffer;
    }

    Notification of(WaitlistEntry offered) {
        return byEntry.get(offered.id());
    }

    /** Returns the latest time at which the next user must be told. */
    Instant endOfTurn(Notification notification) {
        return turns.end(notification);
    }

    /** Returns whether somebody has their turn to take the seat for a part of the slot. */
    boolean isSomebodysTurn(SeatId seat, Slot slot) {
        Stream<Notification> offers = observations.state.offersOf(seat).stream()
                .filter(entry -> !entry.offer().orElseThrow().isPassedOn())
                .map(this::of);
        return Stream.concat(offers, withoutOffer.stream())
                .anyMatch(each -> each.seat().equals(seat)
                        && each.slot().overlaps(slot)
                        && endOfTurn(each).isAfter(observations.now()));
    }
}
