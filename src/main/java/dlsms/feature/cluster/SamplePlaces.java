package dlsms.feature.cluster;

import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlanShape;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.state.LibraryState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Labels for the sample seats, and floor plans that place them at tables with three seats on each side. */
final class SamplePlaces {

    private static final int SEATS_PER_SIDE = 3;
    private static final int SEATS_PER_ROW = 2 * SEATS_PER_SIDE;

    // Distances in ten-thousandths of the floor plan's size.
    private static final int MARGIN = 900;
    private static final int SEAT_SPACING = 1_300;
    private static final int AISLE_WIDTH = 700;
    private static final int TABLE_HEIGHT = 500;

    private SamplePlaces() {}

    /** Returns the commands that add labels and plans, or none if any place or seat has such details already. */
    static List<LibraryCommand> missingCommands(LibraryState state) {
        boolean isUntouched = state.places().details().all().isEmpty()
                && state.seats().stream()
                        .allMatch(seat -> seat.label().isEmpty()
                                && seat.details().position().isEmpty());
        if (!isUntouched) {
            return List.of();
        }
        var areas = state.seats().stream().collect(Collectors.groupingBy(Scope::of, TreeMap::new, Collectors.toList()));
        List<LibraryCommand> commands = new ArrayList<>();
        List<LibraryCommand.SeatRow> rows = new ArrayList<>();
        String branch = "";
        int floor = 0;
        for (var area : areas.entrySet()) {
            floor = area.getKey().branch().equals(branch) ? floor + 1 : 0;
            branch = area.getKey().branch();
            for (int number = 0; number < area.getValue().size(); number++) {
                Seat seat = area.getValue().get(number);
                String label = (char) ('A' + floor) + Integer.toString(number + 1);
                rows.add(new LibraryCommand.SeatRow(
                        Optional.of(seat.id()), seat.branch(), seat.area(), toSeatChange(label, position(number))));
            }
            commands.add(new LibraryCommand.ChangePlace(
                    area.getKey(),
                    new PlaceDetails.Change(
                            Optional.empty(),
                            Optional.of(Integer.toString(floor)),
                            Optional.empty(),
                            Optional.of(buildTableShapes(area.getValue().size())))));
        }
        commands.add(new LibraryCommand.ImportSeats(rows));
        return commands;
    }

    private static SeatChange toSeatChange(String label, SeatDetails.Position position) {
        return SeatChange.builder().label(label).position(position).build();
    }

    private static SeatDetails.Position position(int number) {
        int row = number / SEATS_PER_ROW;
        return new SeatDetails.Position(seatX(number % SEATS_PER_ROW), rowY(row));
    }

    private static int seatX(int column) {
        return MARGIN + column * SEAT_SPACING + (column < SEATS_PER_SIDE ? 0 : AISLE_WIDTH);
    }

    /** Returns the y coordinate of a row of seats. Each table has two rows. */
    private static int rowY(int row) {
        return MARGIN
                + row / 2 * (2 * SEAT_SPACING + TABLE_HEIGHT + AISLE_WIDTH)
                + row % 2 * (SEAT_SPACING + TABLE_HEIGHT);
    }

    private static List<PlanShape> buildTableShapes(int seatCount) {
        List<PlanShape> tables = new ArrayList<>();
        for (int firstSeat = 0; firstSeat < seatCount; firstSeat += 2 * SEATS_PER_ROW) {
            for (int side = 0; side < SEATS_PER_ROW && firstSeat + side < seatCount; side += SEATS_PER_SIDE) {
                int centerY = rowY(firstSeat / SEATS_PER_ROW) + (SEAT_SPACING + TABLE_HEIGHT) / 2;
                tables.add(new PlanShape(
                        PlanShape.Kind.TABLE,
                        seatX(side) - SEAT_SPACING / 2 + 100,
                        centerY - TABLE_HEIGHT / 2,
                        SEATS_PER_SIDE * SEAT_SPACING - 200,
                        TABLE_HEIGHT,
                        ""));
            }
        }
        return tables;
    }
}
