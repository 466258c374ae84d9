package dlsms.core.model.state;

import dlsms.core.model.Groups;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.TypedText;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The branches and areas with their details. Maps the names in commands and queries to ids, so that variants such as
 * "main" and "Main" refer to the same place. If stored data has a separate place for each variant, those places stay
 * separate.
 */
public final class PlaceNames {

    private final SpellingIndex branches = new SpellingIndex();
    private final SpellingIndex areas = new SpellingIndex(); // the areas of all branches

    private final SortedMap<Scope, Integer> seatCounts = new TreeMap<>();
    private final SortedMap<Scope, Integer> activeSeatCounts = new TreeMap<>();
    private final LibraryState state;

    private PlaceTable<PlaceDetails> details = PlaceTable.empty();
    private Optional<PlaceDirectory> directory = Optional.empty(); // a cache

    PlaceNames(LibraryState state) {
        this.state = state;
    }

    /** Returns the details that staff have set for the library, its branches and its areas. */
    public PlaceTable<PlaceDetails> details() {
        return details;
    }

    /** Returns the areas that currently need no check-in code because their screens are offline. */
    public List<Scope> areasWithScreensOffline() {
        return details.all().stream()
                .filter(place -> place.screensOfflineSince().isPresent())
                .map(PlaceDetails::scope)
                .toList();
    }

    void put(PlaceDetails settings) {
        details = details.with(settings);
    }

    void remove(PlaceDetails removed) {
        details = details.without(removed.number());
    }

    /** @param before the seat before the change, or empty if it is new */
    void put(Optional<Seat> before, Seat seat) {
        branches.put(before.map(Seat::branch), seat.branch(), seat.id());
        areas.put(before.map(Seat::area), seat.area(), seat.id());
        count(seat, 1);
        before.ifPresent(old -> count(old, -1));
    }

    private void count(Seat seat, int change) {
        count(seatCounts, Scope.of(seat), change);
        if (!seat.details().retired()) {
            count(activeSeatCounts, Scope.of(seat), change);
        }
    }

    private void count(SortedMap<Scope, Integer> counts, Scope area, int change) {
        int areaCount = counts.size();
        counts.merge(area, change, (count, added) -> count + added == 0 ? null : count + added);
        if (counts.size() != areaCount) {
            invalidateDirectory();
        }
    }

    /** Must be called when a place's settings or a loan place have changed. */
    void invalidateDirectory() {
        directory = Optional.empty();
    }

    /** Returns all places that have seats, loan places or settings. */
    public PlaceDirectory directory() {
        if (directory.isEmpty()) {
            directory = Optional.of(buildDirectory());
        }
        return directory.get();
    }

    private PlaceDirectory buildDirectory() {
        var isInUse = new TreeMap<Scope, Boolean>();
        BiConsumer<Scope, Boolean> add = (place, isUsed) -> {
            isInUse.merge(place, isUsed, Boolean::logicalOr);
            isInUse.merge(new Scope(place.branch(), ""), isUsed, Boolean::logicalOr);
        };
        seatCounts.keySet().forEach(area -> add.accept(area, activeSeatCounts.containsKey(area)));
        allSettings().forEach(settings -> add.accept(settings.scope().of(""), false));
        state.loans().places().stream()
                .filter(place -> place.seat().isEmpty())
                .forEach(place -> add.accept(new Scope(place.branch(), place.area()), true));
        isInUse.remove(Scope.ALL);
        return new PlaceDirectory(isInUse.entrySet().stream()
                .map(each -> new PlaceDirectory.Place(detailsOf(each.getKey()), each.getValue()))
                .toList());
    }

    /** Returns the directory in which commands look for names. Below its level, they know only ids. */
    private PlaceDirectory names() {
        return state.has(Behaviour.PLACE_NAMES) ? directory() : PlaceDirectory.EMPTY;
    }

    private Optional<String> findBranchId(String input) {
        return branches.find(input).or(() -> names().find(new Scope(input, "")).map(Scope::branch));
    }

    /** Returns whether a branch with this name has any seats. */
    public boolean hasBranch(String input) {
        return findBranchId(input).isPresent();
    }

    /** Returns whether the branch with this id has a seat that is not retired. */
    public boolean hasActiveSeats(String branch) {
        SortedMap<Scope, Integer> following = activeSeatCounts.tailMap(new Scope(branch, ""));
        return !following.isEmpty() && following.firstKey().branch().equals(branch);
    }

    /**
     * Returns the number of seats that are not retired, for each area that has some.
     *
     * @param branch a branch's id, or empty for all branches
     */
    public SortedMap<Scope, Integer> activeSeatCounts(String branch) {
        var counts = new TreeMap<>(activeSeatCounts);
        counts.keySet().removeIf(area -> !branch.isEmpty() && !area.branch().equals(branch));
        return counts;
    }

    /** Returns a loan place's area and label, for a refusal. */
    public String titleOf(LoanPlace place) {
        return names().areaName(new Scope(place.branch(), place.area())) + " / " + place.label();
    }

    /** Returns a branch's or area's details, including its display names, or empty details if staff have set none. */
    public PlaceDetails detailsOf(Scope place) {
        return details.get(place).orElseGet(() -> PlaceDetails.empty(0, place));
    }

    /** Returns a branch's id, or empty if the branch doesn't exist or its name is empty. */
    public Optional<String> findBranch(String input) {
        return findBranchId(input).filter(id -> !id.isEmpty());
    }

    /** Returns the scope with ids for its names, or empty if the branch doesn't exist. */
    public Optional<Scope> find(Scope input) {
        String group = Groups.normalizeName(input.groups().text());
        if (input.branch().isEmpty()) {
            return Optional.of(Scope.ALL.of(group));
        }
        return findBranchId(input.branch())
                .map(branch ->
                        new Scope(branch, input.area().isEmpty() ? "" : resolveArea(branch, input.area()), group));
    }

    /**
     * Returns the id to store for a branch name in a batch that may add new branches. For a new branch, the first
     * spelling in the batch is used throughout.
     *
     * @param newNames the new names seen so far in the batch, by normalized name. This method adds to the map
     */
    public String resolveBranch(String input, Map<String, String> newNames) {
        return hasBranch(input)
                ? resolveBranch(input)
                : newNames.computeIfAbsent("b" + TypedText.comparisonKey(input), key -> resolveBranch(input));
    }

    /** Resolves an area name in the same way as a branch name. */
    public String resolveArea(String branch, String input, Map<String, String> newNames) {
        String area = resolveArea(branch, input);
        return areas.find(input).isPresent() || names().contains(new Scope(branch, area))
                ? area
                : newNames.computeIfAbsent("a" + TypedText.comparisonKey(input), key -> area);
    }

    /** Returns a branch's id or, for an unknown branch, the normalized input. */
    public String resolveBranch(String input) {
        return findBranchId(input).orElseGet(() -> TypedText.clean(input));
    }

    /** Returns the id of an area in the branch with this id or, for an unknown area, the id that it would get. */
    public String resolveArea(String branch, String input) {
        String spelling = spellArea(input);
        return spelling.isEmpty()
                ? spelling
                : names().find(new Scope(branch, spelling)).map(Scope::area).orElse(spelling);
    }

    /** Returns the spelling that an area id has in any branch or, for an unknown id, the normalized input. */
    public String spellArea(String input) {
        return areas.find(input)
                .or(() -> input.isEmpty() ? Optional.empty() : findAreaWithoutSeats(input))
                .orElseGet(() -> TypedText.clean(input));
    }

    /** Returns whether the area has any settings, even if it currently has no seats. */
    public boolean hasSettings(Scope area) {
        return allSettings()
                .anyMatch(each -> each.scope().branch().equals(area.branch())
                        && each.scope().area().equals(area.area()));
    }

    private Stream<? extends PlaceRecord> allSettings() {
        return Stream.of(state.rules().all(), state.calendars().all(), details.all())
                .flatMap(Collection::stream);
    }

    private Optional<String> findAreaWithoutSeats(String input) {
        return allSettings()
                .map(each -> each.scope().area())
                .filter(area -> TypedText.areEquivalent(area, input))
                .findFirst();
    }
}
