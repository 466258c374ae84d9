package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The properties that only some seats have.
 *
 * @param features the features, in their natural order
 * @param quantities the quantities that differ from their default
 * @param closings the closures, ordered by start
 * @param position the position on the area's floor plan, if set
 * @param retired true if the seat is permanently gone and appears only in the history
 * @param texts the text fields that are not empty
 * @param lent the periods of loans and allocations in order, including past ones; derived by the rules
 * @param report the open report of a problem
 * @param loanEnded when the seat was last offered because a loan had ended
 */
public record SeatDetails(
        List<SeatFeature> features,
        SortedMap<SeatQuantity, Integer> quantities,
        List<Closure> closings,
        Optional<Position> position,
        boolean retired,
        SortedMap<SeatText, String> texts,
        List<Slot> lent,
        Optional<SeatReport> report,
        Picture picture,
        Optional<Instant> loanEnded) {

    /** The default details: a seat for one person without features. */
    public static final SeatDetails DEFAULT = new SeatDetails(
            List.of(),
            Collections.emptySortedMap(),
            List.of(),
            Optional.empty(),
            false,
            Collections.emptySortedMap(),
            List.of(),
            Optional.empty(),
            Picture.NONE);

    public SeatDetails {
        features = List.copyOf(features);
        closings = List.copyOf(closings);
        var nonDefault = new TreeMap<>(quantities);
        nonDefault
                .entrySet()
                .removeIf(entry -> entry.getValue() == entry.getKey().defaultValue());
        quantities = immutableCopy(nonDefault);
        texts = immutableCopy(texts);
        lent = List.copyOf(lent);
    }

    /** Creates the details of a seat whose loans, if any, have not ended. */
    public SeatDetails(
            List<SeatFeature> features,
            SortedMap<SeatQuantity, Integer> quantities,
            List<Closure> closings,
            Optional<Position> position,
            boolean retired,
            SortedMap<SeatText, String> texts,
            List<Slot> lent,
            Optional<SeatReport> report,
            Picture picture) {
        this(features, quantities, closings, position, retired, texts, lent, report, picture, Optional.empty());
    }

    /** Returns the first end of a lent period at which the seat has yet to be offered. */
    public Optional<Instant> nextLoanEnd() {
        return lent.stream()
                .map(Slot::end)
                .filter(end -> loanEnded.stream().allMatch(end::isAfter))
                .findFirst();
    }

    SeatDetails withLoanEnded(Instant time) {
        return new SeatDetails(
                features, quantities, closings, position, retired, texts, lent, report, picture, Optional.of(time));
    }

    /** Returns the times in which the seat is closed or lent. */
    public Stream<Slot> unavailablePeriods() {
        return Stream.concat(closings.stream().map(Closure::slot), lent.stream());
    }

    private static <F, V> SortedMap<F, V> immutableCopy(SortedMap<F, V> values) {
        return values.isEmpty()
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    public int quantity(SeatQuantity field) {
        return quantities.getOrDefault(field, field.defaultValue());
    }

    public int people() {
        return quantity(SeatQuantity.PEOPLE);
    }

    /**
     * A position on a floor plan, in ten-thousandths of its width and height from the top left. Both are at least 1.
     */
    public record Position(int x, int y) {

        /** The coordinate of the plan's right and bottom edges. */
        public static final int MAX = 10_000;

        /** Marks a seat that is not on a floor plan. */
        public static final Position NONE = new Position(0, 0);

        /**
         * Returns the distance on a plan with this picture. Uses {@code Math.sqrt}, because {@code Math.hypot} may give
         * different results on different machines.
         */
        public double distanceTo(Position other, Picture.File picture) {
            double dx = (x - other.x) * picture.relativeWidth();
            double dy = (y - other.y) * picture.relativeHeight();
            return Math.sqrt(dx * dx + dy * dy);
        }

        /** Returns whether the position lies within the bounds of the plan. */
        public boolean isOnPlan() {
            return x >= 1 && x <= MAX && y >= 1 && y <= MAX;
        }
    }

    /**
     * A period in which a seat is closed.
     *
     * @param reason an explanation for users; may be empty
     */
    public record Closure(Slot slot, String reason) {

        /** A special value that, when used in a change to a seat, removes all of the seat's closures. */
        public static final Closure NONE = removalOf(Instant.EPOCH);

        /** The end of a closure until further notice. The API can represent it, but nobody would type it. */
        public static final Instant NO_END = Instant.parse("9999-12-30T23:59:59.999999Z");

        /** Returns a closure until further notice. */
        public static Closure openEnded(Instant start, String reason) {
            return new Closure(new Slot(start, NO_END), reason);
        }

        public boolean isOpenEnded() {
            return slot.end().equals(NO_END);
        }

        /**
         * Returns a special value that, when used in a change to a seat, removes the closure that begins at
         * {@code start}.
         */
        public static Closure removalOf(Instant start) {
            return new Closure(new Slot(start, start), "");
        }

        public boolean removesAll() {
            return slot.equals(NONE.slot);
        }

        public boolean isRemoval() {
            return !slot.start().isBefore(slot.end());
        }
    }

    /** Adds these details to the hash, unless they are the default. */
    public void hashInto(StableHash hash) {
        if (equals(DEFAULT)) {
            return;
        }
        hash.add(features.size());
        features.forEach(feature -> hash.add(feature.storedName()));
        hash.add(people());
        closings.forEach(closed -> hash.add(closed.reason())
                .add(Micros.of(closed.slot().start()))
                .add(Micros.of(closed.slot().end())));
        position.ifPresent(at -> hash.add(at.x()).add(at.y()));
        hash.add(retired);
        texts.forEach((field, text) -> hash.add(field.name()).add(text));
        lent.forEach(slot -> hash.add("lent").add(Micros.of(slot.start())).add(Micros.of(slot.end())));
        report.ifPresent(open -> hash.add(open.kind().name())
                .add(Micros.of(open.period().start()))
                .add(Micros.of(open.period().end())));
        report.map(SeatReport::description).filter(text -> !text.isEmpty()).ifPresent(hash::add);
        report.flatMap(SeatReport::author)
                .ifPresent(author -> hash.add("author").add(author.value()));
        picture.hashInto(hash);
        loanEnded.ifPresent(time -> hash.add("loan ended").add(Micros.of(time)));
        quantities.forEach((field, value) -> {
            if (field != SeatQuantity.PEOPLE) {
                hash.add(field.name()).add(value);
            }
        });
    }
}
