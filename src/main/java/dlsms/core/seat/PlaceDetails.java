package dlsms.core.seat;

import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The description of a branch, an area or the whole library. Renaming doesn't change the id, so records and links stay
 * valid.
 *
 * @param name the display name; if empty, the id is shown
 * @param floor the floor of an area; may be empty
 * @param contact the contact for questions; may be empty
 * @param plan the shapes on an area's floor plan, other than seats
 * @param library the library-wide details; empty for branches and areas
 * @param screensOff the most recent period in which an area needed no code because its screens were offline
 * @param localNames translations of {@code name}, by language tag
 * @param picture the picture behind an area's floor plan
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
        SortedMap<String, String> localNames,
        Picture picture)
        implements PlaceRecord {

    /** The maximum number of translated names of one place. */
    public static final int NAMES_MAX = 50;

    public PlaceDetails {
        plan = List.copyOf(plan);
        library = Collections.unmodifiableSortedMap(new TreeMap<>(library));
        localNames = Collections.unmodifiableSortedMap(new TreeMap<>(localNames));
    }

    /** Creates details without a picture. */
    public PlaceDetails(
            int number,
            Scope scope,
            String name,
            String floor,
            String contact,
            List<PlanShape> plan,
            SortedMap<LibraryDetail, String> library,
            Optional<ScreensOff> screensOff,
            SortedMap<String, String> localNames) {
        this(number, scope, name, floor, contact, plan, library, screensOff, localNames, Picture.NONE);
    }

    /** Returns empty details for the scope. */
    public static PlaceDetails none(int number, Scope scope) {
        return new PlaceDetails(
                number, scope, "", "", "", List.of(), new TreeMap<>(), Optional.empty(), new TreeMap<>(), Picture.NONE);
    }

    /** Returns the untranslated display name, or the id if staff have set no name. */
    public String shown() {
        String id = scope.area().isEmpty() ? scope.branch() : scope.area();
        return name.isEmpty() ? id : name;
    }

    /** Returns the display name in a language such as {@code pt-BR}, or else in its base language. */
    public String shown(String language) {
        int baseEnd = language.lastIndexOf('-');
        return localNames.getOrDefault(language, baseEnd < 0 ? shown() : shown(language.substring(0, baseEnd)));
    }

    /**
     * A period in which the screens of an area were offline.
     *
     * @param until empty if they are still offline
     */
    public record ScreensOff(Instant since, Optional<Instant> until) {

        public boolean overlaps(Slot slot) {
            return slot.overlaps(new Slot(since, until.orElse(Instant.MAX)));
        }
    }

    /** Returns when the area's screens went offline, or empty if they are online. */
    public Optional<Instant> suspendedSince() {
        return screensOff.filter(off -> off.until().isEmpty()).map(ScreensOff::since);
    }

    /** Returns whether the audit log shows the library-wide details. */
    public boolean isAudited() {
        return library.containsKey(LibraryDetail.AUDITED);
    }

    public PlaceDetails audited() {
        var marked = new TreeMap<>(library);
        marked.put(LibraryDetail.AUDITED, "1");
        return new PlaceDetails(number, scope, name, floor, contact, plan, marked, screensOff, localNames, picture);
    }

    public PlaceDetails with(ScreensOff off) {
        return new PlaceDetails(
                number, scope, name, floor, contact, plan, library, Optional.of(off), localNames, picture);
    }

    public PlaceDetails with(Picture next) {
        return new PlaceDetails(number, scope, name, floor, contact, plan, library, screensOff, localNames, next);
    }

    /**
     * An update to the details of a branch, an area or the library. Absent fields stay unchanged.
     *
     * @param library the new values; an empty value removes the detail
     * @param localNames the new translations; an empty name removes the translation
     */
    public record Change(
            Optional<String> name,
            Optional<String> floor,
            Optional<String> contact,
            Optional<List<PlanShape>> plan,
            SortedMap<LibraryDetail, String> library,
            SortedMap<String, String> localNames) {

        public Change {
            library = Collections.unmodifiableSortedMap(new TreeMap<>(library));
            localNames = Collections.unmodifiableSortedMap(new TreeMap<>(localNames));
        }

        /** Creates a change without library-wide details or translations. */
        public Change(
                Optional<String> name,
                Optional<String> floor,
                Optional<String> contact,
                Optional<List<PlanShape>> plan) {
            this(name, floor, contact, plan, Collections.emptySortedMap(), Collections.emptySortedMap());
        }

        /** Returns a copy that also sets the translated names. */
        public Change with(SortedMap<String, String> names) {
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
                    merged(before.localNames(), localNames),
                    before.picture());
        }

        /** Applies changes to texts. An empty text removes its key. */
        static <K> SortedMap<K, String> merged(SortedMap<K, String> before, SortedMap<K, String> changes) {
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
                && localNames.isEmpty()
                && picture.isEmpty();
    }
}
