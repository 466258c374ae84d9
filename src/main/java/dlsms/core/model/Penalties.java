package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A user's no-shows and suspensions in one place: the whole library, or a branch or area with {@link
 * BookingRule#PAUSE_ONLY_HERE}.
 *
 * @param noShows the start times of the no-shows that still count
 * @param pausedUntil the end of the latest suspension
 * @param pauses the suspensions of the last year; recorded only if repeated suspensions get longer
 * @param suspensionCauses the no-shows that caused the latest suspension
 */
public record Penalties(
        Scope place,
        List<Instant> noShows,
        Optional<Instant> pausedUntil,
        List<Slot> pauses,
        List<Instant> suspensionCauses) {

    public Penalties {
        noShows = List.copyOf(noShows);
        pauses = List.copyOf(pauses);
        suspensionCauses = List.copyOf(suspensionCauses);
    }

    public static Penalties none(Scope place) {
        return new Penalties(place, List.of(), Optional.empty(), List.of(), List.of());
    }

    public boolean isLocal() {
        return !place.equals(Scope.ALL);
    }

    /** Returns the end of the suspension that is in effect, if there is one. */
    public Optional<Instant> activeSuspensionEnd(Instant now) {
        return pausedUntil.filter(now::isBefore);
    }

    public Penalties withNoShows(List<Instant> newNoShows) {
        return new Penalties(place, newNoShows, pausedUntil, pauses, suspensionCauses);
    }

    void hashInto(StableHash hash) {
        hash.add("penalties")
                .add(place.branch())
                .add(place.area())
                .add(pausedUntil.map(Micros::of).orElse(0L));
        noShows.forEach(start -> hash.add(Micros.of(start)));
        pauses.forEach(suspension ->
                hash.add("pause").add(Micros.of(suspension.start())).add(Micros.of(suspension.end())));
        suspensionCauses.forEach(start -> hash.add("paused for").add(Micros.of(start)));
    }
}
