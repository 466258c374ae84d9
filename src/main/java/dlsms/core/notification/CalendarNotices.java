package dlsms.core.notification;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.CalendarEffect;
import dlsms.core.model.EmailedEntry;
import dlsms.core.model.Guest;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives a {@code CALENDAR_UPDATE} for each person whose calendar entry a log entry changes, unless another of its
 * notices carries that change. It compares the reservations and ignores the causes, so that no cause can be forgotten.
 */
final class CalendarNotices {

    private CalendarNotices() {}

    /** A stay's latest reservation before and after the log entry. */
    private record Change(Reservation before, Reservation after) {

        Stream<UserId> affectedUsers() {
            return Stream.concat(
                            Stream.of(before.user()),
                            before.party().guests().stream().map(Guest::user))
                    .distinct()
                    .filter(user -> !Appearance.of(before, user).equals(Appearance.of(after, user)));
        }
    }

    /** What a calendar shows of a reservation. */
    private record Appearance(SeatId seat, Slot slot, boolean isTentative) {

        static Optional<Appearance> of(Reservation reservation, UserId reader) {
            return reservation.status().occupiesSeat() && reservation.isExpecting(reader)
                    ? Optional.of(new Appearance(reservation.seat(), reservation.slot(), reservation.isPending()))
                    : Optional.empty();
        }
    }

    /** @param others the entry's other notices; the new ones are numbered after them */
    static List<PersonalNotice> of(OutboxEntry entry, List<PersonalNotice> others) {
        Set<EmailedEntry.Key> covered = others.stream()
                .filter(notice -> CalendarEffect.of(notice) != CalendarEffect.NONE)
                .map(EmailedEntry.Key::of)
                .collect(Collectors.toCollection(TreeSet::new));
        int lastNumber = others.stream()
                .mapToInt(notice -> notice.id().number())
                .reduce(entry.events().size(), Math::max);
        List<PersonalNotice> notices = new ArrayList<>();
        changesByStay(entry)
                .forEach((stay, change) -> change.affectedUsers()
                        .filter(user -> !covered.contains(new EmailedEntry.Key(user, stay)))
                        .forEach(user -> notices.add(PersonalNotice.of(
                                new NoticeId(entry.position().index(), lastNumber + notices.size() + 1),
                                user,
                                PersonalNotice.Kind.CALENDAR_UPDATE,
                                entry.stamp(),
                                change.after()))));
        return notices;
    }

    /** Leaves out new stays, which no calendar has yet. */
    private static Map<ReservationId, Change> changesByStay(OutboxEntry entry) {
        Map<ReservationId, Change> changes = new LinkedHashMap<>();
        for (LibraryEvent event : entry.events()) {
            if (event instanceof LibraryEvent.Changed changed && changed.record() instanceof Reservation record) {
                Reservation after = changed.after().isPresent() ? record : record.with(Reservation.Status.CANCELLED);
                Change known = changes.get(record.stayId());
                if (known == null) {
                    changed.before()
                            .ifPresent(before -> changes.put(record.stayId(), new Change((Reservation) before, after)));
                } else if (record.id().compareTo(known.after().id()) >= 0) {
                    changes.put(record.stayId(), new Change(known.before(), after));
                }
            }
        }
        changes.values().removeIf(change -> change.after().isContinued());
        return changes;
    }
}
