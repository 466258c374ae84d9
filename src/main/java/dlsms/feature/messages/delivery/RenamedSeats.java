package dlsms.feature.messages.delivery;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.Timetable;
import dlsms.core.notification.RuleChange;
import dlsms.feature.messages.text.MessageFormatter;
import dlsms.integration.language.Translations;
import java.util.List;

/** Finds the calendar entries that have changed, because their seat, its area or its branch has another name. */
final class RenamedSeats {

    private RenamedSeats() {}

    /** Returns a calendar update for each member. It becomes an email only for those who were emailed the entry. */
    static List<IdentifiedNotice> candidates(Timetable timetable, RuleChange change) {
        return timetable.seats().stream()
                .filter(seat -> change.formerSeats().containsKey(seat.seat().id())
                        || change.formerPlaces().stream()
                                .anyMatch(place -> place.scope().contains(seat.seat())))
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

    /** Keeps the updates for those who see another name in their language. Must run on the main loop. */
    static List<IdentifiedNotice> keepAffected(
            LibraryState state, Translations translations, RuleChange change, List<IdentifiedNotice> candidates) {
        return candidates.stream()
                .filter(update -> isAffected(state, translations, change, update.notice()))
                .toList();
    }

    private static boolean isAffected(
            LibraryState state, Translations translations, RuleChange change, PersonalNotice update) {
        Seat seat = update.seat().flatMap(state::seat).orElseThrow();
        User reader = state.accounts().getOrPlaceholder(update.user());
        String language = MessageFormatter.of(translations, reader).language().tag();
        return change.formerSeats().containsKey(seat.id())
                || change.formerPlaces().stream()
                        .filter(former -> former.scope().contains(seat))
                        .anyMatch(former -> !former.displayName(language)
                                .equals(state.places().detailsOf(former.scope()).displayName(language)));
    }
}
