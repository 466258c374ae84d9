package dlsms.term.judge;

import dlsms.core.model.DrawEntry;
import dlsms.core.model.LocalPeriod;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks {@link Promise#MESSAGES_ARE_TRUE}. People remember the seat and the local times of the latest message or
 * answer about a stay, and their calendars get the same. Their own changes therefore need no message ({@link
 * PromiseLimit#OWN_CHANGES}).
 */
final class MessageCheck {

    /** The refusals that concern only a new reservation, which an undo is not. */
    private static final Set<Refusal> NEW_RESERVATION_ONLY = EnumSet.of(
            Refusal.TOO_SHORT,
            Refusal.LONGER_THAN_ALLOWED,
            Refusal.START_BETWEEN_STEPS,
            Refusal.LENGTH_BETWEEN_STEPS,
            Refusal.NOT_A_SLOT,
            Refusal.NOT_OPEN_YET,
            Refusal.DAY_NOT_OPEN_YET,
            Refusal.ONLY_FOR_NOW,
            Refusal.TOO_LATE_TO_RESERVE,
            Refusal.TOO_FEW_PEOPLE,
            Refusal.TOO_FEW_GUESTS);

    private final Observations observations;
    private final Map<UserId, Map<ReservationId, KnownStay>> knownStays = new TreeMap<>();

    private record KnownStay(SeatId seat, LocalPeriod times, boolean isOpen) {}

    MessageCheck(Observations seen) {
        this.observations = seen;
    }

    void check(Step step) {
        List<Reservation> changed = step.changes(Reservation.class).stream()
                .map(Step.Change::record)
                .toList();
        changed.forEach(each -> each.members().stream().filter(step::isBy).forEach(member -> learn(member, each)));
        step.news()
                .forEach(notice -> notice.reservation().ifPresent(told -> learn(notice.user(), latest(changed, told))));
        boolean changesSettings = !step.changes(OpeningHours.class).isEmpty();
        Stream<Reservation> shown = changesSettings
                ? observations.state.users().stream()
                        .flatMap(user -> observations.state.reservationsOf(user.id()).stream())
                : changed.stream().map(each -> latest(changed, each));
        shown.filter(each -> each.slot().end().isAfter(step.time())).forEach(each -> compare(step, each));
        if (changesSettings) {
            observations.state.draws().entries().forEach(entry -> checkOpen(step, entry));
        }
        for (Step.Change<DrawEntry> change : step.changes(DrawEntry.class)) {
            observations.state.draws().entry(change.record().number()).ifPresent(entry -> checkOpen(step, entry));
        }
        if (step.command() instanceof LibraryCommand.Undo
                && step.outcome() instanceof Outcome.Rejected why
                && NEW_RESERVATION_ONLY.contains(why.refusal())) {
            report(
                    "the page offers an undo that is refused as a new reservation",
                    step.actor().user(),
                    why.refusal());
        }
    }

    private static Reservation latest(List<Reservation> changed, Reservation one) {
        return changed.reversed().stream()
                .filter(each -> each.stayId().equals(one.stayId()))
                .max(Comparator.comparing(Reservation::id))
                .orElse(one);
    }

    private void learn(UserId user, Reservation reservation) {
        knownStays.computeIfAbsent(user, any -> new TreeMap<>()).put(reservation.stayId(), toKnownStay(reservation));
    }

    private KnownStay toKnownStay(Reservation reservation) {
        return new KnownStay(
                reservation.seat(),
                LocalPeriod.of(
                        reservation.slot(),
                        observations.calendar(reservation.seat()).zone()),
                reservation.status().isOpen());
    }

    private void compare(Step step, Reservation shown) {
        KnownStay truth = toKnownStay(shown);
        for (UserId member : shown.members()) {
            KnownStay belief =
                    knownStays.getOrDefault(member, Collections.emptyMap()).get(shown.stayId());
            boolean agrees = belief == null
                    ? !truth.isOpen() || !member.equals(shown.user())
                    : truth.isOpen() ? truth.equals(belief) : !belief.isOpen();
            if (!agrees
                    && !observations.excuses(
                            Exemption.IMPORTED,
                            shown.details().source().isPresent()
                                    && (belief == null || step.command() instanceof ImportReservations))
                    && !observations.excuses(
                            Exemption.ACCOUNT_ERASED,
                            observations
                                    .state
                                    .accounts()
                                    .getOrPlaceholder(member)
                                    .isErased())) {
                report(
                        step.command().withoutPrecondition() instanceof LibraryCommand.SetOpeningHours
                                ? "new opening hours or a new zone change a stay without a word"
                                : "a stay changes without a word",
                        member,
                        "reservation " + shown.id());
            }
        }
    }

    private void checkOpen(Step step, DrawEntry entry) {
        Slot slot = step.remainder(entry.criteria().slot());
        boolean isOpen = observations.state.seats().stream()
                .filter(seat -> seat.branch().equals(entry.area().branch()))
                .anyMatch(seat -> observations.state.calendars().at(seat).isOpen(slot.start(), slot.end()));
        if (entry.isActive() && !isOpen) {
            report("the page shows a draw entry for a time that is closed", entry.user(), entry.day());
        }
    }

    private void report(String what, UserId user, Object details) {
        observations.report(Promise.MESSAGES_ARE_TRUE, what, user, details);
    }
}
