package dlsms.core.seat.command;

import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.SeatQuantity;
import dlsms.core.seat.SeatText;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.TypedText;
import dlsms.core.seat.value.VersionedField;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A change of a seat. What is absent stays as it is.
 *
 * @param features whether it has each of them
 * @param closing when nobody can have it; a time without length: it is open
 * @param position on the area's plan; {@link SeatDetails.Position#NONE}: on none
 * @param retired true: closes it, and lists no longer have it; false: lists have it again
 * @param area of the same branch
 * @param texts the new texts by field; an empty one removes the text before
 */
public record SeatChange(
        Optional<String> label,
        Optional<Boolean> power,
        Optional<Boolean> monitor,
        Optional<Boolean> maintenance,
        SortedMap<SeatFeature, Boolean> features,
        SortedMap<SeatQuantity, Integer> quantities,
        Optional<SeatDetails.Closing> closing,
        Optional<SeatDetails.Position> position,
        Optional<Boolean> retired,
        Optional<String> area,
        SortedMap<SeatText, String> texts) {

    /** Changes nothing. */
    public static final SeatChange NONE = new Builder().build();

    public SeatChange {
        quantities = Collections.unmodifiableSortedMap(new TreeMap<>(quantities));
        texts = Collections.unmodifiableSortedMap(new TreeMap<>(texts));
    }

    /** For changes of few things. */
    public static Builder builder() {
        return new Builder();
    }

    /** The same, where areas have other names than the one that was typed. */
    public SeatChange at(UnaryOperator<String> names) {
        return new SeatChange(
                label,
                power,
                monitor,
                maintenance,
                features,
                quantities,
                closing,
                position,
                retired,
                area.map(names),
                texts);
    }

    /** The oldest level at which a cluster can store all of it. */
    public Level since() {
        return VersionedField.since(Stream.of(features.keySet(), quantities.keySet(), texts.keySet())
                .<VersionedField>flatMap(Set::stream)
                .toList());
    }

    /** The part of the change that a cluster of this level can store. */
    SeatChange storedAt(Level level) {
        return new SeatChange(
                label,
                power,
                monitor,
                maintenance,
                VersionedField.storedAt(level, features),
                VersionedField.storedAt(level, quantities),
                closing,
                position,
                retired,
                area,
                VersionedField.storedAt(level, texts));
    }

    public Seat of(Seat seat) {
        return new Seat(
                seat.id(),
                seat.branch(),
                area.orElse(seat.area()),
                power.orElse(seat.power()),
                monitor.orElse(seat.monitor()),
                isRetired(seat.details()) || maintenance.orElse(seat.maintenance()),
                label.orElse(seat.label()),
                of(seat.details(), area.orElse(seat.area()).equals(seat.area())));
    }

    private boolean isRetired(SeatDetails before) {
        return retired.orElse(before.retired());
    }

    /** @param stays in its area, and so on its plan */
    private SeatDetails of(SeatDetails before, boolean stays) {
        return new SeatDetails(
                Arrays.stream(SeatFeature.values())
                        .filter(feature ->
                                features.getOrDefault(feature, before.features().contains(feature)))
                        .toList(),
                quantities(before),
                closing.or(before::closing)
                        .filter(next -> next.slot().start().isBefore(next.slot().end())),
                position.or(() -> before.position().filter(old -> stays)).filter(SeatDetails.Position::isOnPlan),
                isRetired(before),
                texts(before),
                before.lent());
    }

    private SortedMap<SeatQuantity, Integer> quantities(SeatDetails before) {
        var after = new TreeMap<>(before.quantities());
        after.putAll(quantities);
        return after;
    }

    private SortedMap<SeatText, String> texts(SeatDetails before) {
        if (texts.isEmpty()) {
            return before.texts();
        }
        var after = new TreeMap<>(before.texts());
        texts.forEach((field, text) -> after.put(field, TypedText.clean(text)));
        after.values().removeIf(String::isEmpty);
        return after;
    }

    /** One thing after the other; the rest stays as it is. */
    public static final class Builder {

        private Optional<String> label = Optional.empty();
        private Optional<Boolean> maintenance = Optional.empty();
        private Optional<SeatDetails.Closing> closing = Optional.empty();
        private Optional<SeatDetails.Position> position = Optional.empty();
        private Optional<Boolean> retired = Optional.empty();
        private Optional<String> area = Optional.empty();
        private final SortedMap<SeatText, String> texts = new TreeMap<>();

        private Builder() {}

        public Builder label(String next) {
            label = Optional.of(next);
            return this;
        }

        public Builder maintenance(boolean next) {
            maintenance = Optional.of(next);
            return this;
        }

        public Builder closing(SeatDetails.Closing next) {
            closing = Optional.of(next);
            return this;
        }

        public Builder position(SeatDetails.Position next) {
            position = Optional.of(next);
            return this;
        }

        public Builder retired(boolean next) {
            retired = Optional.of(next);
            return this;
        }

        public Builder area(String next) {
            area = Optional.of(next);
            return this;
        }

        public Builder text(SeatText field, String next) {
            texts.put(field, next);
            return this;
        }

        public SeatChange build() {
            return new SeatChange(
                    label,
                    Optional.empty(),
                    Optional.empty(),
                    maintenance,
                    new TreeMap<>(),
                    new TreeMap<>(),
                    closing,
                    position,
                    retired,
                    area,
                    texts);
        }
    }
}
