package dlsms.core.seat;

import dlsms.core.seat.value.Slot;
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
 * @param localNames replace {@code name} for the readers of their languages
 */
public record PlaceDetails(
        int number,
        Scope scope,
        String name,
        String floor,
        String contact,
        List<PlanShape> plan,
        SortedMap<LibraryDetail, String> library,
        Optional<ScreensOff> screensOff,
        SortedMap<LocalName, String> localNames)
        implements PlaceRecord {

    public PlaceDetails {
        plan = List.copyOf(plan);
        library = Collections.unmodifiableSortedMap(new TreeMap<>(library));
        localNames = Collections.unmodifiableSortedMap(new TreeMap<>(localNames));
    }

    /** Nothing is said yet. */
    public static PlaceDetails none(int number, Scope scope) {
        return new PlaceDetails(
                number, scope, "", "", "", List.of(), new TreeMap<>(), Optional.empty(), new TreeMap<>());
    }

    /** Returns the name for readers whose language has none of its own: the one that staff have set, or the id. */
    public String shown() {
        String id = scope.area().isEmpty() ? scope.branch() : scope.area();
        return name.isEmpty() ? id : name;
    }

    /** Returns the name for a reader of a language such as {@code de}. */
    public String shown(String language) {
        return localNames.getOrDefault(LocalName.forReaderOf(language), shown());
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
        return new PlaceDetails(number, scope, name, floor, contact, plan, library, Optional.of(off), localNames);
    }

    /**
     * A change of these details. What is absent stays as it is.
     *
     * @param library new values; an empty one removes the detail
     * @param localNames new names; an empty one removes the name
     */
    public record Change(
            Optional<String> name,
            Optional<String> floor,
            Optional<String> contact,
            Optional<List<PlanShape>> plan,
            SortedMap<LibraryDetail, String> library,
            SortedMap<LocalName, String> localNames) {

        public Change {
            library = Collections.unmodifiableSortedMap(new TreeMap<>(library));
            localNames = Collections.unmodifiableSortedMap(new TreeMap<>(localNames));
        }

        /** One of a branch or an area. */
        public Change(
                Optional<String> name,
                Optional<String> floor,
                Optional<String> contact,
                Optional<List<PlanShape>> plan) {
            this(name, floor, contact, plan, Collections.emptySortedMap(), Collections.emptySortedMap());
        }

        /** Returns a change that also sets these names. */
        public Change with(SortedMap<LocalName, String> names) {
            return new Change(name, floor, contact, plan, library, names);
        }

        public PlaceDetails of(PlaceDetails before) {
            return new PlaceDetails(
                    before.number(),
                    before.scope(),
                    name.orElse(before.name()),
                    floor.orElse(before.floor()),
                    contact.orElse(before.contact()),
                    plan.orElse(before.plan()),
                    merged(before.library(), library),
                    before.screensOff(),
                    merged(before.localNames(), localNames));
        }

        private static <K> SortedMap<K, String> merged(SortedMap<K, String> before, SortedMap<K, String> changes) {
            var set = new TreeMap<>(before);
            set.putAll(changes);
            set.values().removeIf(String::isEmpty);
            return set;
        }
    }

    public boolean isEmpty() {
        return name.isEmpty()
                && floor.isEmpty()
                && contact.isEmpty()
                && plan.isEmpty()
                && library.isEmpty()
                && screensOff.isEmpty()
                && localNames.isEmpty();
    }
}
