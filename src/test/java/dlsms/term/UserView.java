package dlsms.term;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.Groups;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTextFormat;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a person's pages show. People decide only by these and by their messages. */
record UserView(SimulatedService service, Person person) {

    /** Returns the open reservations and confirmed meetings, ordered by start. */
    List<Reservation> agenda() {
        return service.reservations().agendaOf(person.id());
    }

    /** Returns the open reservations that the person has made, ordered by start. */
    List<Reservation> ownReservations() {
        List<Reservation> own = new ArrayList<>(agenda());
        own.removeIf(each -> !each.user().equals(person.id()));
        return own;
    }

    boolean hasNothingDuring(Slot slot) {
        return agenda().stream().noneMatch(each -> each.slot().overlaps(slot));
    }

    Optional<Reservation> current(Reservation earlier) {
        Reservation latest = service.reservations().latest(earlier);
        return latest.status().isOpen() ? Optional.of(latest) : Optional.empty();
    }

    List<WaitlistEntry> waitlistEntries() {
        return service.state().waitlistOf(person.id());
    }

    List<DrawEntry> drawEntries() {
        return service.state().draws().entriesOf(person.id()).stream()
                .filter(DrawEntry::isActive)
                .toList();
    }

    Seat seat(SeatId id) {
        return service.state().seat(id).orElseThrow();
    }

    List<Seat> seats() {
        return service.state().seats().stream()
                .filter(seat -> seat.branch().equals(person.branch()))
                .toList();
    }

    /** Returns the rooms for a host, and for others the desks that meet their needs. */
    List<Seat> usableSeats() {
        return seats().stream()
                .filter(seat -> seat.isRoom() == (person.kind() == Person.Kind.HOST)
                        && seat.features().containsAll(person.needs()))
                .toList();
    }

    boolean isFree(SeatId seat, Slot slot) {
        return service.state().findOverlapping(seat, slot).isEmpty();
    }

    Calendar calendar() {
        return service.state().calendars().at(new Scope(person.branch(), ""));
    }

    LocalDate today() {
        return calendar().day(service.now());
    }

    BookingRules rules(String area, LocalDate day) {
        return service.state().rules().at(scope(person.branch(), area), day);
    }

    BookingRules rules(Reservation reservation) {
        Seat seat = seat(reservation.seat());
        return service.state()
                .rules()
                .at(
                        new Scope(seat.branch(), seat.area(), groups(reservation.user())),
                        reservation.slot().start());
    }

    private Scope scope(String branch, String area) {
        return new Scope(branch, area, groups(person.id()));
    }

    private Groups groups(UserId user) {
        return User.groupsOf(service.state().user(user));
    }

    /** Returns the next day whose draw can still be entered. */
    Optional<LocalDate> nextDraw() {
        var branch = new Scope(person.branch(), "");
        return today().datesUntil(today().plusDays(9))
                .filter(day -> service.state()
                        .draws()
                        .drawTime(branch, day)
                        .filter(service.now()::isBefore)
                        .isPresent())
                .findFirst();
    }

    /** Returns a period that begins at about this hour, and fits the slots and lengths that the rules show. */
    Slot period(String area, LocalDate day, int startMinutes, int minutes) {
        BookingRules rules = rules(area, day);
        ZoneOffsets zone = calendar().zone();
        Optional<OpenSpan> slot = rules.listValue(BookingRule.SLOTS).stream()
                .flatMap(item -> RuleTextFormat.parseSpan(item).stream())
                .filter(span -> span.until() > startMinutes)
                .findFirst();
        int step = rules.value(BookingRule.START_STEP_MINUTES).orElse(1);
        int from = slot.map(OpenSpan::from).orElse(startMinutes / step * step);
        int until =
                slot.map(OpenSpan::until).orElse(from + Math.min(minutes, rules.upperLimit(BookingRule.MINUTES_MAX)));
        return new Slot(zone.toInstant(day, from), zone.toInstant(day, until));
    }

    SeatPreference anyIn(String area, List<String> features) {
        return new SeatPreference(Optional.empty(), new Scope(person.branch(), area), features, Optional.empty());
    }
}
