package dlsms.core.model;

import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The description of a branch, an area or the whole library. Renaming doesn't change the id, so records and links stay
 * valid.
 *
 * @param name the display name; if empty, the id is shown
 * @param floor the floor of an area; may be empty
 * @param contact the contact for questions; may be empty
 * @param plan the shapes on an area's floor plan, other than seats
 * @param library the settings of the library or of a branch; empty for areas
 * @param screenOutage the most recent period in which an area needed no check-in code because its screens were offline
 * @param translatedNames translations of {@code name}, by language tag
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
        Optional<ScreenOutage> screenOutage,
        SortedMap<String, String> translatedNames,
        Picture picture)
        implements PlaceRecord {

    /** The maximum number of translated names of one place. */
    public static final int TRANSLATED_NAMES_MAX = 50;

    public PlaceDetails {
        plan = List.copyOf(plan);
        library = Collections.unmodifiableSortedMap(new TreeMap<>(library));
        translatedNames = Collections.unmodifiableSortedMap(new TreeMap<>(translatedNames));
    }

    /** Returns empty details for the scope. */
    public static PlaceDetails empty(int number, Scope scope) {
        return new PlaceDetails(
                number, scope, "", "", "", List.of(), new TreeMap<>(), Optional.empty(), new TreeMap<>(), Picture.NONE);
    }

    /** Returns the untranslated display name, or the id if staff have set no name. */
    public String displayName() {
        String id = scope.area().isEmpty() ? scope.branch() : scope.area();
        return name.isEmpty() ? id : name;
    }

    /** Returns the display name in a language such as {@code pt-BR}, or else in its base language. */
    public String displayName(String language) {
        int baseEnd = language.lastIndexOf('-');
        return translatedNames.getOrDefault(
                language, baseEnd < 0 ? displayName() : displayName(language.substring(0, baseEnd)));
    }

    /** Returns the display name and its translations. */
    public Stream<String> allNames() {
        return Stream.concat(Stream.of(displayName()), translatedNames.values().stream());
    }

    /**
     * A period in which the screens of an area were offline.
     *
     * @param until empty if they are still offline
     */
    public record ScreenOutage(Instant since, Optional<Instant> until) {

        public boolean overlaps(Slot slot) {
            return slot.overlaps(new Slot(since, until.orElse(Instant.MAX)));
        }
    }

    /** Returns when the area's screens went offline, or empty if they are online. */
    public Optional<Instant> screensOfflineSince() {
        return screenOutage.filter(outage -> outage.until().isEmpty()).map(ScreenOutage::since);
    }

    /** Returns whether this record has the marker {@link LibraryDetail#AUDITED}. */
    public boolean isAudited() {
        return library.containsKey(LibraryDetail.AUDITED);
    }

    public boolean hasPublicRoomTimes() {
        return library.containsKey(LibraryDetail.PUBLIC_ROOM_TIMES);
    }

    public PlaceDetails asAudited() {
        var auditedDetails = new TreeMap<>(library);
        auditedDetails.put(LibraryDetail.AUDITED, "1");
        return new PlaceDetails(
                number, scope, name, floor, contact, plan, auditedDetails, screenOutage, translatedNames, picture);
    }

    public PlaceDetails with(ScreenOutage outage) {
        return new PlaceDetails(
                number, scope, name, floor, contact, plan, library, Optional.of(outage), translatedNames, picture);
    }

    public PlaceDetails with(Picture next) {
        return new PlaceDetails(
                number, scope, name, floor, contact, plan, library, screenOutage, translatedNames, next);
    }

    /**
     * An update to the details of a branch, an area or the library. Absent fields stay unchanged.
     *
     * @param library the new values; an empty value removes the detail
     * @param translatedNames the new translations; an empty name removes the translation
     */
    public record Change(
            Optional<String> name,
            Optional<String> floor,
            Optional<String> contact,
            Optional<List<PlanShape>> plan,
            SortedMap<LibraryDetail, String> library,
            SortedMap<String, String> translatedNames) {

        public Change {
            library = Collections.unmodifiableSortedMap(new TreeMap<>(library));
            translatedNames = Collections.unmodifiableSortedMap(new TreeMap<>(translatedNames));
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

        /** Returns a copy that also turns a branch's public room times on or off. */
        public Change withPublicRoomTimes(boolean isOn) {
            var settings = new TreeMap<>(library);
            settings.put(LibraryDetail.PUBLIC_ROOM_TIMES, isOn ? "1" : "");
            return new Change(name, floor, contact, plan, settings, translatedNames);
        }

        public PlaceDetails applyTo(PlaceDetails before) {
            return new PlaceDetails(
                    before.number(),
                    before.scope(),
                    name.orElse(before.name()),
                    floor.orElse(before.floor()),
                    contact.orElse(before.contact()),
                    plan.orElse(before.plan()),
                    merge(before.library(), library),
                    before.screenOutage(),
                    merge(before.translatedNames(), translatedNames),
                    before.picture());
        }

        /** Applies changes to texts. An empty text removes its key. */
        static <K> SortedMap<K, String> merge(SortedMap<K, String> before, SortedMap<K, String> changes) {
            var merged = new TreeMap<>(before);
            merged.putAll(changes);
            merged.values().removeIf(String::isEmpty);
            return merged;
        }
    }

    public boolean isEmpty() {
        return name.isEmpty()
                && floor.isEmpty()
                && contact.isEmpty()
                && plan.isEmpty()
                && library.isEmpty()
                && screenOutage.isEmpty()
                && translatedNames.isEmpty()
                && picture.isEmpty();
    }
}
