package dlsms.core.seat.state;

import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.value.TypedText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Branches and areas by name, so that each has one spelling. The first release took every spelling for another place:
 * what was added then keeps its own.
 */
public final class PlaceNames {

    private final SpelledNames branches = new SpelledNames();
    private final SpelledNames areas = new SpelledNames(); // of all branches

    private final Supplier<Stream<? extends PlaceRecord>> set;

    private PlaceTable<PlaceDetails> details = PlaceTable.none();

    /** @param set what staff have set for places: it goes on to count for an area that has no seats for a while */
    PlaceNames(Supplier<Stream<? extends PlaceRecord>> set) {
        this.set = set;
    }

    /** What staff say of them. */
    public PlaceTable<PlaceDetails> details() {
        return details;
    }

    /** The areas that need no code now, because their screens are off. */
    public List<Scope> suspended() {
        return details.all().stream()
                .filter(place -> place.suspendedSince().isPresent())
                .map(PlaceDetails::scope)
                .toList();
    }

    void put(PlaceDetails set) {
        details = details.with(set);
    }

    void remove(PlaceDetails gone) {
        details = details.without(gone.number());
    }

    /** @param before the seat as it was; absent: it is new */
    void put(Optional<Seat> before, Seat seat) {
        branches.put(before.map(Seat::branch), seat.branch(), seat.id());
        areas.put(before.map(Seat::area), seat.area(), seat.id());
    }

    /** Whether any seat is there. */
    public boolean hasBranch(String typed) {
        return branches.find(typed).isPresent();
    }

    /** Returns the details of a place, which are empty if staff have set none. They know the place's names. */
    public PlaceDetails detailsOf(Scope place) {
        return details.get(place).orElseGet(() -> PlaceDetails.none(0, place));
    }

    /** The branch that is meant, in its own spelling. Empty: there is none, or it has no name. */
    public Optional<String> namedBranch(String typed) {
        return Optional.of(typed).filter(this::hasBranch).map(this::branch).filter(name -> !name.isEmpty());
    }

    /** The place that is meant, in its own spelling. Empty: there is no such branch. */
    public Optional<Scope> find(Scope typed) {
        String group = ProfileField.GROUP.clean(typed.group());
        if (typed.branch().isEmpty()) {
            return Optional.of(Scope.ALL.of(group));
        }
        return hasBranch(typed.branch())
                ? Optional.of(
                        new Scope(branch(typed.branch()), typed.area().isEmpty() ? "" : area(typed.area()), group))
                : Optional.empty();
    }

    /** The same, where others are to be added beside it. @param added by their keys: one more is put in */
    public String branch(String typed, Map<String, String> added) {
        return hasBranch(typed)
                ? branch(typed)
                : added.computeIfAbsent("b" + TypedText.key(typed), key -> branch(typed));
    }

    /** The same of an area. */
    public String area(String typed, Map<String, String> added) {
        return areas.find(typed).isPresent()
                ? area(typed)
                : added.computeIfAbsent("a" + TypedText.key(typed), key -> area(typed));
    }

    /** The branch that is meant; one that isn't there as it is typed, without what can't be seen. */
    public String branch(String typed) {
        return branches.find(typed).orElseGet(() -> TypedText.clean(typed));
    }

    /** The same of an area. */
    public String area(String typed) {
        return areas.find(typed)
                .or(() -> typed.isEmpty() ? Optional.empty() : areaWithoutSeats(typed))
                .orElseGet(() -> TypedText.clean(typed));
    }

    /** Whether staff have set anything for an area, which may have no seats for a while. */
    public boolean isSet(Scope area) {
        return allSet().anyMatch(each -> each.scope().branch().equals(area.branch())
                && each.scope().area().equals(area.area()));
    }

    private Stream<? extends PlaceRecord> allSet() {
        return Stream.concat(set.get(), details.all().stream());
    }

    private Optional<String> areaWithoutSeats(String typed) {
        return allSet().map(each -> each.scope().area())
                .filter(area -> TypedText.same(area, typed))
                .findFirst();
    }
}
