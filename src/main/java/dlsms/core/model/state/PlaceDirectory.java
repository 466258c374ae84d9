package dlsms.core.model.state;

import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.value.TypedText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds branches and areas by their current name, its translations or their id, in any equivalent spelling. Immutable.
 *
 * <p>A renamed place keeps its id, and another place may then take that text as its name. Requests refer to places by
 * id, so {@link #find} prefers the id. Files contain what people read, so {@link #findByName} prefers the name.
 *
 * <p>Each lookup takes one step: a scope without an area names a branch, and a scope with an area names that area in
 * the branch with this id.
 *
 * <p>The command line serves both people and scripts, so it refuses a text that could mean either place.
 */
public final class PlaceDirectory {

    public static final PlaceDirectory EMPTY = new PlaceDirectory(List.of());

    /** @param isInUse whether the place has a locker, a carrel, or a seat that is not retired */
    public record Place(PlaceDetails details, boolean isInUse) {}

    /** What a text is to a place, in order of precedence. */
    private enum Kind {
        NAME,
        TRANSLATION,
        ID,
        /** "Name (id)", which tells apart the places that have had the same name since an earlier release. */
        QUALIFIED_NAME
    }

    private record Entry(Scope place, boolean isInUse, Kind kind, String text) {}

    private final SortedMap<Scope, Place> places = new TreeMap<>();
    private final SortedMap<Scope, List<Entry>> entriesByKey = new TreeMap<>();
    private final SortedMap<Scope, String> uniqueNames = new TreeMap<>();

    public PlaceDirectory(Collection<Place> all) {
        all.forEach(place -> places.put(place.details().scope(), place));
        places.forEach((scope, place) -> {
            addEntry(place, Kind.NAME, place.details().displayName());
            place.details().translatedNames().values().forEach(name -> addEntry(place, Kind.TRANSLATION, name));
            addEntry(place, Kind.ID, lastPart(scope));
            addEntry(place, Kind.QUALIFIED_NAME, qualifiedName(place.details()));
        });
        places.forEach((scope, place) -> {
            String name = place.details().displayName();
            boolean isUnique = findByName(sibling(scope, name)).equals(List.of(scope));
            uniqueNames.put(scope, isUnique || name.isEmpty() ? name : qualifiedName(place.details()));
        });
    }

    private void addEntry(Place place, Kind kind, String text) {
        Scope scope = place.details().scope();
        if (!TypedText.clean(text).isEmpty()) {
            entriesByKey
                    .computeIfAbsent(key(sibling(scope, text)), any -> new ArrayList<>())
                    .add(new Entry(scope, place.isInUse(), kind, text));
        }
    }

    private static String qualifiedName(PlaceDetails details) {
        return details.displayName() + " (" + lastPart(details.scope()) + ")";
    }

    private static String lastPart(Scope place) {
        return place.area().isEmpty() ? place.branch() : place.area();
    }

    private static Scope sibling(Scope place, String name) {
        return place.area().isEmpty() ? new Scope(name, "") : new Scope(place.branch(), name);
    }

    private static Scope key(Scope input) {
        return sibling(input, TypedText.comparisonKey(lastPart(input)));
    }

    private Stream<Entry> entries(Scope input) {
        Scope key = key(input);
        return lastPart(key).isEmpty() || key.area().isEmpty() != input.area().isEmpty()
                ? Stream.empty()
                : entriesByKey.getOrDefault(key, List.of()).stream();
    }

    /** Returns the place that a request refers to: the one with this id, or else the only one with this name. */
    public Optional<Scope> find(Scope input) {
        return findById(input).or(() -> {
            List<Scope> named = findByName(input);
            return named.size() == 1 ? Optional.of(named.getFirst()) : Optional.empty();
        });
    }

    public Optional<Scope> findById(Scope input) {
        return contains(input)
                ? Optional.of(input)
                : entries(input)
                        .filter(entry -> entry.kind() == Kind.ID)
                        .map(Entry::place)
                        .findFirst();
    }

    /**
     * Returns the places that a person can mean by a name, which is at most one unless two places have the same name.
     * Places in use come first, then the order is name, translation and id, and then the exact spelling decides.
     */
    public List<Scope> findByName(Scope input) {
        Comparator<Entry> precedence = Comparator.comparing((Entry entry) -> !entry.isInUse())
                .thenComparing(Entry::kind)
                .thenComparing(entry -> !entry.text().equals(lastPart(input)));
        List<Entry> matches = entries(input).sorted(precedence).toList();
        return matches.stream()
                .filter(entry -> precedence.compare(entry, matches.getFirst()) == 0)
                .map(Entry::place)
                .distinct()
                .toList();
    }

    /** Returns every place that a text can mean if it is unknown whether a person or a program wrote it. */
    public List<Scope> findByIdOrName(Scope input) {
        return Stream.concat(findById(input).stream(), findByName(input).stream())
                .distinct()
                .toList();
    }

    /** Returns the place that was created under this name, if it no longer has that name in any language. */
    public Optional<Scope> findRenamed(Scope input) {
        return findById(input)
                .filter(place -> places.get(place)
                        .details()
                        .allNames()
                        .noneMatch(name -> TypedText.areEquivalent(name, lastPart(input))));
    }

    /** Returns whether another place of the same parent is in use and has this name, in any language. */
    public boolean isNameTaken(Scope place, String name) {
        return entries(sibling(place, name))
                .anyMatch(entry -> entry.isInUse()
                        && !entry.place().equals(place)
                        && (entry.kind() == Kind.NAME || entry.kind() == Kind.TRANSLATION));
    }

    /** Returns whether a place has exactly this id. */
    public boolean contains(Scope place) {
        return places.containsKey(place);
    }

    public boolean isInUse(Scope place) {
        return contains(place) && places.get(place).isInUse();
    }

    /** Returns every text by which a place can be found. */
    public Stream<String> allNames() {
        return entriesByKey.values().stream().flatMap(List::stream).map(Entry::text);
    }

    /** Returns the ids of all branches. */
    public Stream<String> branches() {
        return places.keySet().stream().filter(place -> place.area().isEmpty()).map(Scope::branch);
    }

    /** Returns the areas of all branches that have this id or name. */
    public Stream<Scope> findAreas(String area) {
        return branches().flatMap(branch -> find(new Scope(branch, area)).stream());
    }

    /** Returns the place's current name, in a form that {@link #findByName} resolves to this place alone. */
    public String name(Scope place) {
        return uniqueNames.getOrDefault(place, lastPart(place));
    }

    /** Returns a text for an existing place that {@link #findByIdOrName} resolves to this place alone. */
    public String unambiguousName(Scope place) {
        return Stream.of(name(place), lastPart(place))
                .filter(text -> findByIdOrName(sibling(place, text)).equals(List.of(place)))
                .findFirst()
                .orElseGet(() -> qualifiedName(places.get(place).details()));
    }

    public String branchName(String branch) {
        return name(new Scope(branch, ""));
    }

    /** Returns the name of the scope's area, or an empty string if it has none. */
    public String areaName(Scope scope) {
        return scope.area().isEmpty() ? "" : name(scope.of(""));
    }

    /** Returns the names of a branch and its area, such as "Main Library, Great Hall". */
    public String title(Scope scope) {
        return branchName(scope.branch()) + (scope.area().isEmpty() ? "" : ", " + areaName(scope));
    }
}
