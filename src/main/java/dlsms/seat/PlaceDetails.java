package dlsms.seat;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What staff say of a branch, of an area, or of the whole library. Its id stays: records and links go on meaning the
 * same place.
 *
 * @param name as people see it; empty: the id
 * @param floor of an area; empty: nobody said
 * @param contact whom to ask there; empty: nobody said
 * @param plan what is drawn on an area's plan, besides its seats
 * @param library only of the whole library
 * @param screensOff the latest time in which an area needed no code, because its screens were off
 */
public record PlaceDetails(
        int number,
        Scope scope,
        String name,
        String floor,
        String contact,
        List<PlanShape> plan,
        SortedMap<LibraryDetail, String> library,
        Optional<ScreensOff> screensOff)
        implements PlaceRecord {

    public PlaceDetails {
        plan = List.copyOf(plan);
        library = Collections.unmodifiableSortedMap(new TreeMap<>(library));
    }

    /** Nothing is said yet. */
    public static PlaceDetails none(int number, Scope scope) {
        return new PlaceDetails(number, scope, "", "", "", List.of(), Collections.emptySortedMap(), Optional.empty());
    }

    /** @param until absent: they are still off */
    public record ScreensOff(Instant since, Optional<Instant> until) {

        public boolean overlaps(Slot slot) {
            return slot.overlaps(new Slot(since, until.orElse(Instant.MAX)));
        }
    }

    /** Since when the area has needed no code; absent if its screens work. */
    public Optional<Instant> suspendedSince() {
        return screensOff.filter(off -> off.until().isEmpty()).map(ScreensOff::since);
    }

    public PlaceDetails with(ScreensOff off) {
        return new PlaceDetails(number, scope, name, floor, contact, plan, library, Optional.of(off));
    }

    /**
     * A change of these details. What is absent stays as it is.
     *
     * @param library new values; an empty one removes the detail
     */
    public record Change(
            Optional<String> name,
            Optional<String> floor,
            Optional<String> contact,
            Optional<List<PlanShape>> plan,
            SortedMap<LibraryDetail, String> library) {

        public Change {
            library = Collections.unmodifiableSortedMap(new TreeMap<>(library));
        }

        /** One of a branch or an area. */
        public Change(
                Optional<String> name,
                Optional<String> floor,
                Optional<String> contact,
                Optional<List<PlanShape>> plan) {
            this(name, floor, contact, plan, Collections.emptySortedMap());
        }

        public PlaceDetails of(PlaceDetails before) {
            var set = new TreeMap<>(before.library());
            set.putAll(library);
            set.values().removeIf(String::isEmpty);
            return new PlaceDetails(
                    before.number(),
                    before.scope(),
                    name.orElse(before.name()),
                    floor.orElse(before.floor()),
                    contact.orElse(before.contact()),
                    plan.orElse(before.plan()),
                    set,
                    before.screensOff());
        }
    }

    public boolean isEmpty() {
        return name.isEmpty()
                && floor.isEmpty()
                && contact.isEmpty()
                && plan.isEmpty()
                && library.isEmpty()
                && screensOff.isEmpty();
    }
}
