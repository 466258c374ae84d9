package dlsms.core.model.state;

import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.value.TypedText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Maps the branch and area names that users enter to their stored spelling, so that variants such as "main" and "Main"
 * refer to the same place. If stored data has a separate place for each variant, those places stay separate.
 */
public final class PlaceNames {

    private final SpellingIndex branches = new SpellingIndex();
    private final SpellingIndex areas = new SpellingIndex(); // the areas of all branches

    private final Supplier<Stream<? extends PlaceRecord>> settings;

    private PlaceTable<PlaceDetails> details = PlaceTable.empty();

    /**
     * @param settings supplies the settings of all scopes, which still apply to an area that temporarily has no seats
     */
    PlaceNames(Supplier<Stream<? extends PlaceRecord>> settings) {
        this.settings = settings;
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
    }

    /** Returns whether a branch with this name has any seats. */
    public boolean hasBranch(String input) {
        return branches.find(input).isPresent();
    }

    /** Returns a branch's or area's details, including its display names, or empty details if staff have set none. */
    public PlaceDetails detailsOf(Scope place) {
        return details.get(place).orElseGet(() -> PlaceDetails.empty(0, place));
    }

    /** Returns the stored spelling of a branch name, or empty if the branch doesn't exist or its name is empty. */
    public Optional<String> findBranch(String input) {
        return Optional.of(input)
                .filter(this::hasBranch)
                .map(this::resolveBranch)
                .filter(name -> !name.isEmpty());
    }

    /** Returns the scope with its names in their stored spelling, or empty if the branch doesn't exist. */
    public Optional<Scope> find(Scope input) {
        String group = ProfileField.GROUP.normalize(input.group());
        if (input.branch().isEmpty()) {
            return Optional.of(Scope.ALL.of(group));
        }
        return hasBranch(input.branch())
                ? Optional.of(new Scope(
                        resolveBranch(input.branch()), input.area().isEmpty() ? "" : resolveArea(input.area()), group))
                : Optional.empty();
    }

    /**
     * Returns the spelling to store for a branch name in a batch that may add new branches. For a new branch, the first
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
    public String resolveArea(String input, Map<String, String> newNames) {
        return areas.find(input).isPresent()
                ? resolveArea(input)
                : newNames.computeIfAbsent("a" + TypedText.comparisonKey(input), key -> resolveArea(input));
    }

    /** Returns the stored spelling of a branch name or, for an unknown branch, the normalized input. */
    public String resolveBranch(String input) {
        return branches.find(input).orElseGet(() -> TypedText.clean(input));
    }

    /** Resolves an area name in the same way as a branch name. */
    public String resolveArea(String input) {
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
        return Stream.concat(settings.get(), details.all().stream());
    }

    private Optional<String> findAreaWithoutSeats(String input) {
        return allSettings()
                .map(each -> each.scope().area())
                .filter(area -> TypedText.areEquivalent(area, input))
                .findFirst();
    }
}
