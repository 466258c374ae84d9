package dlsms.feature.messages.delivery;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.state.Timetable;
import dlsms.core.notification.RuleChange;
import java.util.List;

/** Finds the calendar entries that have changed, because their seat, its area or its branch has another name. */
final class RenamedSeats {

    private RenamedSeats() {}

    /** Returns a calendar update for each member. It becomes an email only for those who were emailed the entry. */
    static List<IdentifiedNotice> notices(Timetable timetable, RuleChange change) {
        return timetable.seats().stream()
                .filter(seat -> change.formerSeats().containsKey(seat.seat().id())
                        || change.renamedPlaces().stream().anyMatch(place -> place.contains(seat.seat())))
                .flatMap(seat -> seat.reservationsEndingAfter(change.time(), Integer.MAX_VALUE).stream())
                .filter(each -> each.status().isOpen() && !each.created().isAfter(change.time()))
                .flatMap(reservation -> reservation.members().stream()
                        .map(member -> new IdentifiedNotice(
                                PersonalNotice.of(
                                        change.id(),
                                        member,
                                        PersonalNotice.Kind.CALENDAR_UPDATE,
                                        change.time(),
                                        reservation),
                                change.id() + "-" + reservation.id() + "-" + member + "-calendar")))
                .toList();
    }
}
