package dlsms.term.judge;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A command with everything that it changed, and the messages that people got about it. */
public record Step(
        Instant time,
        Actor actor,
        LibraryCommand command,
        Outcome outcome,
        List<LibraryEvent> events,
        List<PersonalNotice> notices) {

    /** A record's change, with both versions as the same type. */
    record Change<T>(Cause cause, Optional<T> before, Optional<T> after) {

        T record() {
            return after.or(() -> before).orElseThrow();
        }
    }

    <T> List<Change<T>> changes(Class<T> type) {
        List<Change<T>> changes = new ArrayList<>();
        for (LibraryEvent event : events) {
            if (event.recordChange().orElse(null) instanceof LibraryEvent.Changed changed
                    && type.isInstance(changed.record())) {
                changes.add(new Change<>(
                        changed.cause(),
                        changed.before().map(type::cast),
                        changed.after().map(type::cast)));
            }
        }
        return changes;
    }

    <T> List<T> added(Class<T> type) {
        return changes(type).stream()
                .filter(change -> change.before().isEmpty())
                .map(Change::record)
                .toList();
    }

    /** Returns whether staff changed rules, opening hours or somebody's group. */
    boolean changesSettings() {
        return command instanceof LibraryCommand.StaffOnly
                && (!changes(BookingRules.class).isEmpty()
                        || !changes(OpeningHours.class).isEmpty()
                        || changes(User.class).stream()
                                .anyMatch(change ->
                                        !User.groupsOf(change.before()).equals(User.groupsOf(change.after()))));
    }

    /** Returns whether the command can take seats away from people by closing or lending them. */
    boolean takesSeats() {
        LibraryCommand plain = command.withoutPrecondition();
        return plain instanceof LibraryCommand.ChangeSeat
                || plain instanceof LibraryCommand.EndSeatReport
                || plain instanceof LibraryCommand.SetOpeningHours
                || plain instanceof LoanCommand.Lend;
    }

    Instant notBeforeNow(Instant moment) {
        return moment.isAfter(time) ? moment : time;
    }

    boolean isBy(UserId user) {
        return actor.user().equals(user);
    }

    /** Returns the notices without the calendar updates, which reach only those who were emailed an entry. */
    Stream<PersonalNotice> news() {
        return notices.stream().filter(notice -> notice.kind() != PersonalNotice.Kind.CALENDAR_UPDATE);
    }

    boolean notifies(UserId user) {
        return news().anyMatch(notice -> notice.user().equals(user));
    }

    boolean notifies(UserId user, PersonalNotice.Kind kind) {
        return notices.stream().anyMatch(notice -> notice.user().equals(user) && notice.kind() == kind);
    }

    /** Returns the part of a slot that is not in the past. */
    Slot remainder(Slot slot) {
        return slot.from(time);
    }
}
