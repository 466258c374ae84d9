package dlsms.core.model.state;

import dlsms.core.model.Picture;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlanShape;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.value.SeatId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Determines which seats of an area are neighbours. If the floor plan has shared tables, the seats at the same table
 * are neighbours. Otherwise, if all seats are on the plan, seats that are close together are neighbours. Otherwise a
 * seat's neighbours are the previous and the next seat by id.
 */
public final class Neighbours {

    /**
     * The maximum distance between neighbouring seats, as a multiple of the typical distance between seats. The factor
     * is just below 2, so that two seats with a third one between them don't count as neighbours.
     */
    private static final double SPACING_FACTOR_MAX = 1.95;

    private static final int SPACING_SAMPLE_COUNT = 15;
    private static final int ADJACENT_SEATS_MAX = 16;

    private final Map<SeatId, List<Seat>> bySeat = new TreeMap<>();
    private final Picture.File picture;

    /** @param seats the area's seats, ordered by id */
    public Neighbours(List<Seat> seats, PlaceDetails area) {
        picture = area.picture().file();
        List<Seat> seatsOnPlan = seats.stream()
                .filter(seat -> seat.details().position().isPresent())
                .toList();
        double spacing = seatsOnPlan.size() > 1 ? typicalSpacing(seatsOnPlan) : 0;
        groupByTable(seatsOnPlan, area.plan(), spacing);
        if (bySeat.isEmpty() && seatsOnPlan.size() == seats.size()) {
            groupByDistance(seatsOnPlan, SPACING_FACTOR_MAX * spacing);
        } else if (bySeat.isEmpty()) {
            for (int at = 0; at < seats.size(); at++) {
                bySeat.put(seats.get(at).id(), seats.subList(Math.max(0, at - 1), Math.min(seats.size(), at + 2)));
            }
        }
    }

    /** Returns the seat's neighbours. The list may include the seat itself. */
    public List<Seat> of(Seat seat) {
        return bySeat.getOrDefault(seat.id(), List.of());
    }

    /** Returns the median distance from a seat to its nearest neighbour, estimated from a sample. */
    private double typicalSpacing(List<Seat> seats) {
        int step = Math.ceilDiv(seats.size(), SPACING_SAMPLE_COUNT);
        double[] distances = IntStream.iterate(0, at -> at < seats.size(), at -> at + step)
                .mapToObj(seats::get)
                .mapToDouble(one -> seats.stream()
                        .filter(other -> other != one)
                        .mapToDouble(other -> one.distanceTo(other, picture))
                        .min()
                        .orElseThrow())
                .sorted()
                .toArray();
        return distances[distances.length / 2];
    }

    /** Assigns each seat to the nearest table within reach. */
    private void groupByTable(List<Seat> seats, List<PlanShape> plan, double distanceMax) {
        Map<PlanShape, List<Seat>> tables = new LinkedHashMap<>();
        for (Seat seat : seats) {
            plan.stream()
                    .filter(shape -> shape.kind() == PlanShape.Kind.TABLE && distance(seat, shape) <= distanceMax)
                    .min(Comparator.comparingDouble(table -> distance(seat, table)))
                    .ifPresent(table -> tables.computeIfAbsent(table, any -> new ArrayList<>())
                            .add(seat));
        }
        tables.values().stream()
                .filter(table -> table.size() > 1)
                .forEach(table -> table.forEach(seat -> bySeat.put(seat.id(), table)));
    }

    private void groupByDistance(List<Seat> seats, double distanceMax) {
        int reachX = (int) (distanceMax / picture.relativeWidth());
        NavigableMap<Integer, List<Seat>> byX = new TreeMap<>();
        seats.forEach(seat -> byX.computeIfAbsent(position(seat).x(), any -> new ArrayList<>())
                .add(seat));
        for (Seat seat : seats) {
            int x = position(seat).x();
            bySeat.put(
                    seat.id(),
                    byX.subMap(x - reachX, true, x + reachX, true).values().stream()
                            .flatMap(List::stream)
                            .filter(other -> seat.distanceTo(other, picture) <= distanceMax)
                            .limit(ADJACENT_SEATS_MAX)
                            .toList());
        }
    }

    private double distance(Seat seat, PlanShape table) {
        SeatDetails.Position at = position(seat);
        return at.distanceTo(
                new SeatDetails.Position(
                        Math.clamp(at.x(), table.x(), table.x() + table.width()),
                        Math.clamp(at.y(), table.y(), table.y() + table.height())),
                picture);
    }

    private static SeatDetails.Position position(Seat seat) {
        return seat.details().position().orElseThrow();
    }
}
