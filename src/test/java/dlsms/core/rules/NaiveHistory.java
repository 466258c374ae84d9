package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The reservation history and its retention in the {@link NaiveLibrary} model. */
final class NaiveHistory {

    /** The number of deleted reservations. They are deleted in ID order, which is also their order in the list. */
    int dropped;

    private final NaiveLibrary library;
    private int retentionDays;

    NaiveHistory(NaiveLibrary library) {
        this.library = library;
    }

    static Outcome setTimeBack(Actor actor, Instant now, Instant to) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        return now.minus(Duration.ofDays(1)).isAfter(to)
                ? Refusal.limitReached("timeSetBackHoursMax", 24)
                : new Outcome.Done();
    }

    Outcome setRetention(Actor actor, int days) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        if (days < 0 || days > library.policy.retentionDaysMax()) {
            return Refusal.limitReached("retentionDaysMax", library.policy.retentionDaysMax());
        }
        retentionDays = days;
        return new Outcome.RetentionSet(days);
    }

    Outcome take(Actor actor, Instant now, ImportReservations command) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        List<Reservation> all = new ArrayList<>(library.kept());
        List<Reservation> added = new ArrayList<>();
        for (int at = 0; at < command.rows().size(); at++) {
            Reservation row = command.rows().get(at).numbered(library.reservations.size() + added.size() + 1);
            boolean isThere = all.stream()
                    .anyMatch(each -> List.of(each.user(), each.seat(), each.slot(), each.status())
                            .equals(List.of(row.user(), row.seat(), row.slot(), row.status())));
            Optional<Outcome.Rejected> refused =
                    impossible(row, now).or(() -> taken(row, all).filter(any -> !isThere));
            if (refused.isPresent()) {
                return refused.get().ofItem(at + 1);
            }
            if (!isThere) {
                all.add(row);
                added.add(row);
            }
        }
        long live = library.reservations.stream()
                .filter(each -> each.status().isOpen()
                        || each.status() == Status.COMPLETED
                                && now.isBefore(each.slot().end().plus(Duration.ofHours(24))))
                .count();
        if (live + added.stream().filter(each -> each.status().blocks()).count()
                > library.policy.liveReservationsMax()) {
            return Refusal.limitReached("liveReservationsMax", library.policy.liveReservationsMax());
        }
        added.forEach(library::add);
        return new Outcome.Imported(added.size(), 0);
    }

    private Optional<Outcome.Rejected> impossible(Reservation row, Instant now) {
        if (library.user(row.user()).isEmpty()) {
            return Optional.of(Refusal.USER_UNKNOWN.rejected());
        }
        if (library.seat(row.seat()).isEmpty()) {
            return Optional.of(Refusal.SEAT_UNKNOWN.rejected());
        }
        if (!row.slot().length().isPositive()) {
            return Optional.of(Refusal.END_NOT_AFTER_START.rejected());
        }
        if (row.slot().length().toMinutes() > 24 * 60) {
            return Optional.of(Refusal.TOO_LONG.rejected(24));
        }
        return Optional.of(Refusal.NOT_OVER.rejected())
                .filter(any -> row.status().isOpen() || row.slot().end().isAfter(now));
    }

    private static Optional<Outcome.Rejected> taken(Reservation row, List<Reservation> all) {
        return all.stream()
                .filter(each -> each.status().blocks() && row.status().blocks())
                .filter(each -> each.seat().equals(row.seat()) && each.slot().overlaps(row.slot()))
                .map(Reservation::slot)
                .min(Slot.ORDER)
                .map(Refusal.SEAT_TAKEN::rejected);
    }

    Outcome drop(Actor actor, Instant now) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        library.reservations.stream()
                .skip(dropped)
                .takeWhile(each -> retentionDays > 0
                        && (!library.names.isKept(each)
                                || !each.status().isOpen()
                                        && !now.isBefore(each.slot().end().plus(Duration.ofDays(retentionDays)))))
                .limit(library.policy.droppedPerEntryMax())
                .forEach(each -> dropped += 1);
        return new Outcome.Done();
    }
}
