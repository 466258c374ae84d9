package dlsms.feature.cluster;

import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.PlanShape;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Labels for the sample seats, and floor plans that place them at tables with three seats on each side. */
final class SamplePlaces {

    private static final int AT_A_SIDE = 3;
    private static final int IN_A_ROW = 2 * AT_A_SIDE;

    // Distances in ten-thousandths of the floor plan's size.
    private static final int MARGIN = 900;
    private static final int APART = 1_300;
    private static final int AISLE = 700;
    private static final int TABLE_HEIGHT = 500;

    private SamplePlaces() {}

    /** Returns the commands that add labels and plans, or none if any place or seat has such details already. */
    static List<SeatCommand> missing(SeatState state) {
        boolean isUntouched = state.places().details().all().isEmpty()
                && state.seats().stream()
                        .allMatch(seat -> seat.label().isEmpty()
                                && seat.details().position().isEmpty());
        if (!isUntouched) {
            return List.of();
        }
        var areas = state.seats().stream().collect(Collectors.groupingBy(Scope::of, TreeMap::new, Collectors.toList()));
        List<SeatCommand> missing = new ArrayList<>();
        List<SeatCommand.SeatRow> rows = new ArrayList<>();
        String branch = "";
        int floor = 0;
        for (var area : areas.entrySet()) {
            floor = area.getKey().branch().equals(branch) ? floor + 1 : 0;
            branch = area.getKey().branch();
            for (int number = 0; number < area.getValue().size(); number++) {
                Seat seat = area.getValue().get(number);
                String label = (char) ('A' + floor) + Integer.toString(number + 1);
                rows.add(new SeatCommand.SeatRow(
                        Optional.of(seat.id()), seat.branch(), seat.area(), change(label, position(number))));
            }
            missing.add(new SeatCommand.ChangePlace(
                    area.getKey(),
                    new PlaceDetails.Change(
                            Optional.empty(),
                            Optional.of(Integer.toString(floor)),
                            Optional.empty(),
                            Optional.of(tables(area.getValue().size())))));
        }
        missing.add(new SeatCommand.ImportSeats(rows));
        return missing;
    }

    private static SeatChange change(String label, SeatDetails.Position position) {
        return SeatChange.builder().label(label).position(position).build();
    }

    private static SeatDetails.Position position(int number) {
        int row = number / IN_A_ROW;
        return new SeatDetails.Position(left(number % IN_A_ROW), top(row));
    }

    private static int left(int place) {
        return MARGIN + place * APART + (place < AT_A_SIDE ? 0 : AISLE);
    }

    /** Returns the y coordinate of a row of seats. Each table has two rows. */
    private static int top(int row) {
        return MARGIN + row / 2 * (2 * APART + TABLE_HEIGHT + AISLE) + row % 2 * (APART + TABLE_HEIGHT);
    }

    private static List<PlanShape> tables(int seats) {
        List<PlanShape> tables = new ArrayList<>();
        for (int first = 0; first < seats; first += 2 * IN_A_ROW) {
            for (int side = 0; side < IN_A_ROW && first + side < seats; side += AT_A_SIDE) {
                int middle = top(first / IN_A_ROW) + (APART + TABLE_HEIGHT) / 2;
                tables.add(new PlanShape(
                        PlanShape.Kind.TABLE,
                        left(side) - APART / 2 + 100,
                        middle - TABLE_HEIGHT / 2,
                        AT_A_SIDE * APART - 200,
                        TABLE_HEIGHT,
                        ""));
            }
        }
        return tables;
    }
}
