package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What the waitlist must remember about an entry that has no offer. */
public sealed interface WaitlistMark {

    /**
     * The user was skipped for free time, because of a suspension or a limit.
     *
     * @param until when to try again
     * @param slots the periods that were free, in ascending order
     * @param isTold whether the user was told that a reservation of their own is in the way
     */
    record Skipped(Instant until, List<Slot> slots, boolean isTold) implements WaitlistMark {}

    /**
     * The user was notified of a seat without getting an offer, as the original system's clients expect.
     *
     * @param until when the next user is told
     */
    record Turn(Instant until, SeatId seat, Slot slot) implements WaitlistMark {}

    /** The user was told that the desired moment has passed. The entry stays, because staff can still notify it. */
    record Expired() implements WaitlistMark {}

    /** Returns when the rules must act on the mark. */
    default Optional<Instant> dueTime() {
        return switch (this) {
            case Skipped skipped -> Optional.of(skipped.until());
            case Turn turn -> Optional.of(turn.until());
            case Expired _ -> Optional.empty();
        };
    }

    default void hashInto(StableHash hash) {
        switch (this) {
            case Skipped(Instant until, List<Slot> slots, boolean isTold) ->
                slots.forEach(slot -> add(hash.add(isTold ? "told" : "skipped"), until, slot));
            case Turn turn -> add(hash.add("turn").add(turn.seat().value()), turn.until(), turn.slot());
            case Expired _ -> hash.add("expired");
        }
    }

    private static void add(StableHash hash, Instant until, Slot slot) {
        hash.add(Micros.of(until)).add(Micros.of(slot.start())).add(Micros.of(slot.end()));
    }
}
