package dlsms.feature.imports.table;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.service.ReservationChange;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the reasons of imported closures, for the notices to affected users. All notices of a command share one
 * reason, so if any closure displaces a reservation, the closures that displace none are ignored.
 */
final class ClosureReasons {

    private record NewClosure(String reason, Predicate<Reservation> affects) {}

    private ClosureReasons() {}

    static List<String> of(ImportJob job, LibraryCommand command) {
        if (!hasClosures(command)) {
            return List.of();
        }
        List<LibraryEvent> events = job.dryRun(command).events();
        List<Reservation> displaced = ReservationChange.allIn(events).stream()
                .map(ReservationChange::before)
                .toList();
        return job.read(state -> events.stream()
                .flatMap(event -> event.recordChange().stream())
                .flatMap(changed -> newClosures(state, changed))
                .filter(closure -> displaced.isEmpty() || displaced.stream().anyMatch(closure.affects()))
                .map(NewClosure::reason)
                .toList());
    }

    private static boolean hasClosures(LibraryCommand command) {
        return command instanceof LibraryCommand.SetOpeningHours
                || command instanceof LibraryCommand.ImportSeats(List<LibraryCommand.SeatRow> rows)
                        && rows.stream().anyMatch(row -> row.change().closing().isPresent());
    }

    private static Stream<NewClosure> newClosures(LibraryState state, LibraryEvent.Changed changed) {
        if (changed.record() instanceof Seat after && changed.before().orElse(null) instanceof Seat before) {
            return after.details().closings().stream()
                    .filter(closure -> !before.details().closings().contains(closure))
                    .map(closure -> new NewClosure(
                            closure.reason(),
                            each -> each.seat().equals(after.id())
                                    && each.slot().overlaps(closure.slot())));
        }
        if (changed.after().orElse(null) instanceof OpeningHours after) {
            Map<LocalDate, SpecialDay> before = changed.before().orElse(null) instanceof OpeningHours old
                    ? old.hours().special()
                    : Map.of();
            return after.hours().special().entrySet().stream()
                    .filter(day -> !day.getValue().equals(before.get(day.getKey())))
                    .map(day ->
                            new NewClosure(day.getValue().reason(), each -> isOn(state, each, after, day.getKey())));
        }
        return Stream.empty();
    }

    private static boolean isOn(LibraryState state, Reservation reservation, OpeningHours hours, LocalDate day) {
        Seat seat = state.seat(reservation.seat()).orElseThrow();
        Calendar calendar = state.calendars().at(seat);
        return hours.scope().contains(seat)
                && !day.isBefore(calendar.openingDay(reservation.slot().start()))
                && calendar.startOfDay(day).isBefore(reservation.slot().end());
    }
}
