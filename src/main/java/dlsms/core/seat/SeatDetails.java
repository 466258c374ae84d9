package dlsms.core.seat;

import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.StableHash;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The properties that only some seats have.
 *
 * @param features in their order
 * @param quantities only those that differ from their usual value are kept
 * @param closing when nobody can have it; absent: it is open
 * @param position on the area's plan; absent: nobody said
 * @param retired the seat is gone for good: only history knows it
 * @param texts none of them is empty
 * @param lent has the times of long loans and allocations in order, past ones too; the rules derive them
 */
public record SeatDetails(
        List<SeatFeature> features,
        SortedMap<SeatQuantity, Integer> quantities,
        Optional<Closing> closing,
        Optional<Position> position,
        boolean retired,
        SortedMap<SeatText, String> texts,
        List<Slot> lent) {

    /** A seat for one person. */
    public static final SeatDetails USUAL = new SeatDetails(
            List.of(),
            Collections.emptySortedMap(),
            Optional.empty(),
            Optional.empty(),
            false,
            Collections.emptySortedMap(),
            List.of());

    public SeatDetails {
        features = List.copyOf(features);
        var unusual = new TreeMap<>(quantities);
        unusual.entrySet().removeIf(entry -> entry.getValue() == entry.getKey().usual());
        quantities = copy(unusual);
        texts = copy(texts);
        lent = List.copyOf(lent);
    }

    /** Returns the times in which the seat is closed or lent. */
    public Stream<Slot> blocked() {
        return Stream.concat(closing.map(Closing::slot).stream(), lent.stream());
    }

    private static <F, V> SortedMap<F, V> copy(SortedMap<F, V> values) {
        return values.isEmpty()
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    public int quantity(SeatQuantity field) {
        return quantities.getOrDefault(field, field.usual());
    }

    public int people() {
        return quantity(SeatQuantity.PEOPLE);
    }

    /** From the left and from the top, in ten-thousandths of the plan's width and height; both are 1 or more. */
    public record Position(int x, int y) {

        /** The plan's right or lower edge. */
        public static final int MAX = 10_000;

        /** Says that a seat is on no plan. */
        public static final Position NONE = new Position(0, 0);

        /** Whether it lies on a plan. */
        public boolean isOnPlan() {
            return x >= 1 && x <= MAX && y >= 1 && y <= MAX;
        }
    }

    /** @param reason for people; may be empty */
    public record Closing(Slot slot, String reason) {}

    /** Older releases know neither details nor, among them, texts, and must come to the same hash. */
    public void hashInto(StableHash hash) {
        if (equals(USUAL)) {
            return;
        }
        hash.add(features.size());
        features.forEach(feature -> hash.add(feature.name()));
        hash.add(people());
        closing.ifPresent(closed -> hash.add(closed.reason())
                .add(Micros.of(closed.slot().start()))
                .add(Micros.of(closed.slot().end())));
        position.ifPresent(at -> hash.add(at.x()).add(at.y()));
        hash.add(retired);
        texts.forEach((field, text) -> hash.add(field.name()).add(text));
        lent.forEach(slot -> hash.add("lent").add(Micros.of(slot.start())).add(Micros.of(slot.end())));
        quantities.forEach((field, value) -> {
            if (field.since() != Level.ONE) {
                hash.add(field.name()).add(value);
            }
        });
    }
}
