package dlsms.core.model.command;

import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.SeatText;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.TypedText;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An update to a seat. Absent fields stay unchanged.
 *
 * @param features the features to add (true) or remove (false)
 * @param closing a closure to add, or a {@linkplain SeatDetails.Closure#isRemoval removal}
 * @param position the position on the floor plan; {@link SeatDetails.Position#NONE} removes the seat from the plan
 * @param retired true closes the seat and hides it from lists; false shows it in lists again
 * @param area the new area, in the same branch
 * @param texts the new text field values; an empty string clears the field
 */
public record SeatChange(
        Optional<String> label,
        Optional<Boolean> power,
        Optional<Boolean> monitor,
        Optional<Boolean> maintenance,
        SortedMap<SeatFeature, Boolean> features,
        SortedMap<SeatQuantity, Integer> quantities,
        Optional<SeatDetails.Closure> closing,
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

    public static Builder builder() {
        return new Builder();
    }

    /** Returns a copy with the area name resolved to its stored spelling by {@code resolveName}. */
    public SeatChange withResolvedArea(UnaryOperator<String> resolveName) {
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
                area.map(resolveName),
                texts);
    }

    public Level requiredLevel() {
        return closing.filter(SeatDetails.Closure::isOpenEnded).isPresent()
                ? Behaviour.OPEN_ENDED_CLOSURES.level()
                : Level.OLDEST;
    }

    /**
     * Returns the changed seat. A change to the closures also removes the seat's past closures, and the end of
     * maintenance also ends an open-ended closure that has begun. Staff who reopen a seat that was closed until
     * further notice have dealt with its report. A closure with an end may have had another reason, such as an exam.
     */
    public Seat applyTo(Seat before, Instant now) {
        Seat seat = maintenance.orElse(true) ? before : withoutOpenEndedClosure(before, now);
        Seat after = closing.filter(closure -> !closure.removesAll())
                .map(closure -> applyTo(seat).withClosures(mergeClosures(seat, closure, now)))
                .orElseGet(() -> applyTo(seat));
        return before.isClosedIndefinitelyAt(now) && !after.isClosedByStaff(now)
                ? after.with(after.details().report().filter(report -> !report.isOpenEnded()))
                : after;
    }

    private static Seat withoutOpenEndedClosure(Seat seat, Instant now) {
        return seat.withClosures(seat.details().closings().stream()
                .filter(each -> !(each.isOpenEnded() && each.slot().contains(now)))
                .toList());
    }

    private static List<SeatDetails.Closure> mergeClosures(Seat seat, SeatDetails.Closure closure, Instant now) {
        Stream<SeatDetails.Closure> keptClosures = seat.withoutPastClosures(now).details().closings().stream()
                .filter(each -> !each.slot().start().equals(closure.slot().start()));
        return Stream.concat(keptClosures, Stream.of(closure).filter(added -> !added.isRemoval()))
                .sorted(Comparator.comparing(SeatDetails.Closure::slot, Slot.ORDER))
                .toList();
    }

    /**
     * Returns the changed seat, in which a new closure replaces all existing closures. To keep the other closures, use
     * {@link #applyTo(Seat, Instant)}.
     */
    public Seat applyTo(Seat seat) {
        return new Seat(
                seat.id(),
                seat.branch(),
                area.orElse(seat.area()),
                power.orElse(seat.power()),
                monitor.orElse(seat.monitor()),
                isRetired(seat.details()) || maintenance.orElse(seat.maintenance()),
                label.orElse(seat.label()),
                applyTo(seat.details(), area.orElse(seat.area()).equals(seat.area())));
    }

    private boolean isRetired(SeatDetails before) {
        return retired.orElse(before.retired());
    }

    /** @param staysInArea true if the seat stays in its area, and so keeps its position on the floor plan */
    private SeatDetails applyTo(SeatDetails before, boolean staysInArea) {
        return new SeatDetails(
                mergeFeatures(before),
                mergeQuantities(before),
                closing.map(closure -> closure.isRemoval() ? List.<SeatDetails.Closure>of() : List.of(closure))
                        .orElse(before.closings()),
                position.or(() -> staysInArea ? before.position() : Optional.empty())
                        .filter(SeatDetails.Position::isOnPlan),
                isRetired(before),
                mergeTexts(before),
                before.lent(),
                // Staff no longer see a retired seat, so nobody would end its report.
                before.report().filter(report -> !(report.isOpenEnded() && isRetired(before))),
                before.picture(),
                before.loanEnded());
    }

    private List<SeatFeature> mergeFeatures(SeatDetails before) {
        return Stream.concat(before.features().stream(), features.keySet().stream())
                .filter(feature -> features.getOrDefault(feature, true))
                .distinct()
                .sorted()
                .toList();
    }

    private SortedMap<SeatQuantity, Integer> mergeQuantities(SeatDetails before) {
        var after = new TreeMap<>(before.quantities());
        after.putAll(quantities);
        return after;
    }

    private SortedMap<SeatText, String> mergeTexts(SeatDetails before) {
        if (texts.isEmpty()) {
            return before.texts();
        }
        var after = new TreeMap<>(before.texts());
        texts.forEach((field, text) -> after.put(field, TypedText.clean(text)));
        after.values().removeIf(String::isEmpty);
        return after;
    }

    /** Builds a change field by field. Fields that are not set stay unchanged. */
    public static final class Builder {

        private Optional<String> label = Optional.empty();
        private Optional<Boolean> maintenance = Optional.empty();
        private Optional<SeatDetails.Closure> closing = Optional.empty();
        private Optional<SeatDetails.Position> position = Optional.empty();
        private Optional<Boolean> retired = Optional.empty();
        private Optional<String> area = Optional.empty();
        private final SortedMap<SeatFeature, Boolean> features = new TreeMap<>();
        private final SortedMap<SeatText, String> texts = new TreeMap<>();

        private Builder() {}

        public Builder label(String value) {
            label = Optional.of(value);
            return this;
        }

        public Builder maintenance(boolean value) {
            maintenance = Optional.of(value);
            return this;
        }

        public Builder closing(SeatDetails.Closure value) {
            closing = Optional.of(value);
            return this;
        }

        public Builder position(SeatDetails.Position value) {
            position = Optional.of(value);
            return this;
        }

        public Builder retired(boolean value) {
            retired = Optional.of(value);
            return this;
        }

        public Builder area(String value) {
            area = Optional.of(value);
            return this;
        }

        public Builder feature(SeatFeature feature, boolean isPresent) {
            features.put(feature, isPresent);
            return this;
        }

        public Builder text(SeatText field, String value) {
            texts.put(field, value);
            return this;
        }

        public SeatChange build() {
            return new SeatChange(
                    label,
                    Optional.empty(),
                    Optional.empty(),
                    maintenance,
                    new TreeMap<>(features),
                    new TreeMap<>(),
                    closing,
                    position,
                    retired,
                    area,
                    texts);
        }
    }
}
