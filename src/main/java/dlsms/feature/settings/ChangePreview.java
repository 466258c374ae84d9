package dlsms.feature.settings;

import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.administration.DisplacedRequests;
import dlsms.core.rules.context.Decision;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.RecipientCounter;
import dlsms.service.Recipients;
import dlsms.service.ReservationChange;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The result of a dry run of a change by staff.
 *
 * @param reservations the reservations that would be shortened, moved or cancelled, ordered by start
 * @param loans the number of loans whose holders would be notified
 * @param timeZoneChangeCount the number of reservations whose local times would change only because of a new time zone
 */
public record ChangePreview(
        List<AffectedStay> reservations,
        int loans,
        int timeZoneChangeCount,
        DisplacedCounts displacedCounts,
        Recipients recipients) {

    /** The numbers of draw entries and waitlist entries that would be displaced, and of offers withdrawn. */
    public record DisplacedCounts(int drawEntryCount, int waitlistEntryCount, int offerCount) {}

    /**
     * @param email empty if the user has no address, or if the caller may not look the user up
     * @param after the reservation that the user would have; empty if it would be cancelled
     */
    public record AffectedStay(
            String userName, String email, ReservationAtSeat before, Optional<ReservationAtSeat> after) {

        public boolean isMoved() {
            return after.filter(next -> !next.seat().id().equals(before.seat().id()))
                    .isPresent();
        }
    }

    /** A reservation with its seat. */
    public record ReservationAtSeat(Reservation reservation, Seat seat) {}

    /**
     * Previews a command by evaluating it on the current state, which is not changed. Fails if the command would be
     * refused.
     */
    public static ChangePreview of(Gateway gateway, Call call, LibraryCommand command) {
        var rules = new LibraryRules(gateway.machine().policy());
        Inputs.check(gateway.checkLevel(command.requiredLevel()));
        return gateway.read(call, state -> {
            Instant now = gateway.now();
            Decision decision = rules.decide(state, call.actor(), now, command);
            if (decision.outcome() instanceof Outcome.Rejected rejection) {
                throw new FailureException(rejection);
            }
            return of(state, call.actor(), now, decision.events());
        });
    }

    private static ChangePreview of(LibraryState state, Actor actor, Instant now, List<LibraryEvent> events) {
        List<AffectedStay> affected = ReservationChange.allIn(events).stream()
                .sorted(Comparator.comparing(change -> change.before().slot(), Slot.ORDER))
                .map(change -> toAffectedStay(state, actor, change))
                .toList();
        DisplacedRequests displaced = DisplacedRequests.of(state, now, events);
        var requests = new DisplacedCounts(
                displaced.drawEntryCount(), displaced.waitlistEntryCount(), countEvents(events, Cause.OFFER_OVER));
        return new ChangePreview(
                affected,
                countEvents(events, Cause.LENT_SEAT_CLOSED),
                countEvents(events, Cause.TIME_ZONE_CHANGED),
                requests,
                new RecipientCounter()
                        .addEvents(state, actor, now, events)
                        .addDisplaced(state, displaced)
                        .counts());
    }

    private static AffectedStay toAffectedStay(LibraryState state, Actor actor, ReservationChange change) {
        ReservationAtSeat before = withSeat(state, change.before());
        Optional<User> user = state.user(change.before().user());
        return new AffectedStay(
                user.map(User::name).orElse(""),
                user.filter(each -> actor.maySee(each.id(), before.seat().branch()))
                        .map(each -> each.details().profile().get(ProfileField.EMAIL))
                        .orElse(""),
                before,
                change.after().map(after -> withSeat(state, after)));
    }

    private static int countEvents(List<LibraryEvent> events, Cause cause) {
        return (int) events.stream()
                .flatMap(event -> event.recordChange().stream())
                .filter(changed -> changed.cause() == cause)
                .count();
    }

    private static ReservationAtSeat withSeat(LibraryState state, Reservation reservation) {
        return new ReservationAtSeat(reservation, state.seat(reservation.seat()).orElseThrow());
    }
}
