package dlsms.term.judge;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A command with everything that it changed, and the messages that people got about it. */
public record Step(
        Instant time,
        Actor actor,
        SeatCommand command,
        Outcome outcome,
        List<SeatEvent> events,
        List<PersonalNotice> notices) {

    /** A record's change, with both versions as the same type. */
    record Change<T>(Cause cause, Optional<T> before, Optional<T> after) {

        T record() {
            return after.or(() -> before).orElseThrow();
        }
    }

    <T> List<Change<T>> changes(Class<T> type) {
        List<Change<T>> changes = new ArrayList<>();
        for (SeatEvent event : events) {
            event.changed()
                    .filter(changed -> type.isInstance(changed.record()))
                    .ifPresent(changed -> changes.add(new Change<>(
                            changed.cause(),
                            changed.before().map(type::cast),
                            changed.after().map(type::cast))));
        }
        return changes;
    }

    boolean isBy(UserId user) {
        return actor.user().equals(user);
    }

    boolean tells(UserId user) {
        return notices.stream().anyMatch(notice -> notice.user().equals(user));
    }

    boolean tells(UserId user, PersonalNotice.Kind kind) {
        return notices.stream().anyMatch(notice -> notice.user().equals(user) && notice.kind() == kind);
    }

    /** Returns the part of a slot that is not in the past. */
    Slot rest(Slot slot) {
        return slot.from(time);
    }
}
