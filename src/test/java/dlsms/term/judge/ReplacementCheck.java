package dlsms.term.judge;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.DrawBook;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks {@link Promise#TAKEN_SEATS_ARE_REPLACED}. Whenever somebody loses time to a closure, it looks at every seat of
 * the branch. A seat in another branch, or one that is free for only a part of that time, is not similar.
 */
final class ReplacementCheck {

    private static final Duration USEFUL_TIME_MIN = Duration.ofMinutes(15);

    private final Observations observations;

    ReplacementCheck(Observations observations) {
        this.observations = observations;
    }

    void check(Step step) {
        for (Losses.Loss loss : observations.losses.latest()) {
            if (loss.kind() == Losses.Kind.CLOSED) {
                checkLoss(step, loss);
            }
        }
        observations.losses.latestReplacements().forEach(given -> checkReplacement(step, given));
    }

    private void checkLoss(Step step, Losses.Loss loss) {
        Reservation old = loss.before();
        boolean staysSeated = loss.after().status() == Reservation.Status.CHECKED_IN;
        Slot needed = staysSeated ? old.slot().from(loss.after().slot().end()) : step.remainder(old.slot());
        if (observations.losses.isReplaced(loss)
                || !needed.length().isPositive()
                || observations.excuses(Exemption.ALL_CANCELLED, cancelsAll(step.command()))
                || observations.excuses(
                        Exemption.LITTLE_TIME_LOST,
                        staysSeated && needed.length().compareTo(USEFUL_TIME_MIN) < 0)) {
            return;
        }
        observations.state.seats().stream()
                .filter(seat -> isSimilar(seat, old) && observations.isFree(old.user(), seat, needed))
                .filter(seat -> !observations.excuses(Exemption.FREED_BY_THE_CHANGE, wasFreedBy(step, seat)))
                .filter(seat -> !observations.excuses(Exemption.AREA_HAS_CONDITIONS, hasConditions(old, seat, needed)))
                .findFirst()
                .ifPresent(seat -> report("a seat is taken away although a similar one is free", old, seat));
    }

    private static boolean cancelsAll(LibraryCommand command) {
        return switch (command.withoutPrecondition()) {
            case LibraryCommand.ChangeSeat change -> change.whenReserved() == LibraryCommand.WhenReserved.CANCEL;
            case LibraryCommand.SetOpeningHours hours -> hours.cancelAll();
            default -> false;
        };
    }

    private boolean isSimilar(Seat seat, Reservation old) {
        Seat own = observations.seat(old.seat());
        int people =
                old.party().people() > 1 ? old.party().people() : own.details().people();
        return seat.branch().equals(own.branch())
                && seat.isRoom() == own.isRoom()
                && seat.details().people() >= people
                && hasNeededFeatures(seat, old);
    }

    private boolean hasNeededFeatures(Seat seat, Reservation old) {
        List<String> needed = new ArrayList<>(observations.seat(old.seat()).features());
        Stream.of(SeatFeature.WINDOW, SeatFeature.QUIET)
                .filter(feature -> !old.details().requestedFeatures().contains(feature))
                .forEach(feature -> needed.remove(feature.fieldName()));
        return seat.features().containsAll(needed);
    }

    private static boolean wasFreedBy(Step step, Seat seat) {
        return step.changes(Reservation.class).stream()
                        .flatMap(change -> change.before().stream())
                        .anyMatch(each -> each.seat().equals(seat.id()))
                || step.changes(WaitlistEntry.class).stream()
                        .flatMap(change -> change.before().flatMap(WaitlistEntry::offer).stream())
                        .map(Offer::seat)
                        .anyMatch(seat.id()::equals);
    }

    private boolean hasConditions(Reservation old, Seat seat, Slot slot) {
        boolean hasRoomRules = settings(old, seat, slot)
                .anyMatch(rules -> rules.isEnabled(BookingRule.APPROVAL_HOURS)
                        || !seat.isForOne()
                                && (rules.value(BookingRule.PEOPLE_MIN).orElse(1)
                                                > old.party().people()
                                        || rules.isEnabled(BookingRule.CONFIRMATIONS_MIN)));
        return !Scope.of(seat).equals(Scope.of(observations.seat(old.seat())))
                && (hasRoomRules || isKeptOut(old, seat, slot) || isKeptForOthers(old, seat, slot));
    }

    /** Returns whether the seat is kept for people who come at that time, or for the entrants of a draw. */
    private boolean isKeptForOthers(Reservation reservation, Seat seat, Slot slot) {
        Instant now = observations.now();
        LocalDate day = observations.calendar(seat.id()).openingDay(slot.end().minusMillis(1));
        DrawBook draws = observations.state.draws();
        return settings(reservation, seat, slot)
                        .anyMatch(rules -> rules.allowsOnlyWalkIns()
                                || rules.isEnabled(BookingRule.ONLY_FOR_NOW)
                                        && slot.start().isAfter(now))
                || draws.drawTime(Scope.of(seat), day)
                        .filter(time -> time.isAfter(now) || draws.isInProgress(seat.branch(), day, now))
                        .isPresent();
    }

    private boolean isKeptOut(Reservation reservation, Seat seat, Slot slot) {
        List<String> own =
                User.groupsOf(observations.state.user(reservation.user())).names();
        return observations.isSuspended(reservation.user(), seat.id())
                || settings(reservation, seat, slot).anyMatch(rules -> {
                    List<String> allowed = rules.listValue(BookingRule.GROUPS_ONLY);
                    return !allowed.isEmpty() && Collections.disjoint(allowed, own)
                            || !Collections.disjoint(rules.listValue(BookingRule.GROUPS_EXCLUDED), own);
                });
    }

    private Stream<BookingRules> settings(Reservation reservation, Seat seat, Slot slot) {
        return Stream.of(slot.start(), slot.end().minusMillis(1))
                .map(moment -> observations.settings(reservation.user(), seat.id(), moment));
    }

    private void checkReplacement(Step step, Losses.Replacement replacement) {
        Reservation given = replacement.given();
        Seat seat = observations.seat(given.seat());
        Seat own = observations.seat(replacement.old().seat());
        Slot slot = given.slot();
        boolean isOtherArea = !Scope.of(seat).equals(Scope.of(own));
        if (seat.isClosed(slot)
                || isOtherArea && !observations.calendar(seat.id()).isOpen(slot.start(), slot.end())) {
            report("a replacement is closed", given, seat);
        }
        if (!seat.branch().equals(own.branch())
                || seat.isRoom() != own.isRoom()
                || !hasNeededFeatures(seat, replacement.old())) {
            report("a replacement is not similar", given, seat);
        }
        if (!given.details()
                .requestedFeatures()
                .containsAll(replacement.old().details().requestedFeatures())) {
            report("a replacement forgets what its user asked for", given, seat);
        }
        if (isKeptOut(given, seat, slot) && !isKeptOut(given, own, slot)) {
            report("a replacement is in an area that doesn't admit its user", given, seat);
        }
        if (isKeptForOthers(given, seat, slot) && !isKeptForOthers(given, own, slot)) {
            report("a replacement is kept for walk-ins or a draw", given, seat);
        }
        if (!step.notifies(given.user(), PersonalNotice.Kind.MOVED)) {
            report("a user is not told of the replacement", given, seat);
        }
        if (observations.dryRun(given.user(), new LibraryCommand.Cancel(given.id())) instanceof Outcome.Rejected) {
            report("a replacement can't be cancelled", given, seat);
        }
    }

    private void report(String what, Reservation reservation, Seat seat) {
        observations.report(
                Promise.TAKEN_SEATS_ARE_REPLACED,
                what,
                reservation.user(),
                "reservation " + reservation.id() + ", seat " + seat.id());
    }
}
