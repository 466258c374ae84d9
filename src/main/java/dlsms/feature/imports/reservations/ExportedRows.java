package dlsms.feature.imports.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.User;
import dlsms.core.model.command.ImportReservations.Extras;
import dlsms.core.model.command.ImportReservations.Row;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts reservations to the rows of an export. An import uses the same conversion to recognize reservations that
 * already exist.
 */
final class ExportedRows {

    /** A prime number that limits the suffix of an id to four characters. */
    private static final int SUFFIX_MODULUS = 1_000_003;

    private static final Pattern EXPORTED_ID = Pattern.compile("r[0-9]+-[0-9a-z]{1,4}");

    private final Map<UserId, String> studentIds;

    ExportedRows(List<User> users) {
        this.studentIds =
                users.stream().filter(user -> !user.isErased()).collect(Collectors.toMap(User::id, User::studentId));
    }

    /** Returns an empty string for anonymized reservations and erased accounts. */
    String studentId(UserId user) {
        return studentIds.getOrDefault(user, "");
    }

    Row toRow(Reservation reservation) {
        Row row = Row.of(reservation);
        Extras extras = row.extras();
        // An import refuses times after the end, and reports treat them as the end.
        UnaryOperator<Instant> capAtEnd =
                time -> time.isAfter(row.slot().end()) ? row.slot().end() : time;
        return new Row(
                studentIds.containsKey(row.user()) ? row.user() : Reservation.ANONYMOUS_USER,
                row.seat(),
                row.slot(),
                row.status().isOpen() ? Status.CONFIRMED : row.status(),
                capAtEnd.apply(row.created()),
                row.status() == Status.NO_SHOW
                        ? Optional.empty()
                        : row.checkedIn().map(capAtEnd),
                row.sourceId().filter(id -> !id.isEmpty()).or(() -> Optional.of(generateId(reservation))),
                new Extras(
                        extras.people(), extras.continued(), extras.released().map(capAtEnd), extras.proof()));
    }

    /** Returns whether an export generated the id, which then belongs to a single reservation. */
    static boolean isExportedId(String id) {
        return EXPORTED_ID.matcher(id).matches();
    }

    /** Returns the reservation's number with a suffix that distinguishes it from the same number in other clusters. */
    private static String generateId(Reservation reservation) {
        int suffix = Math.floorMod(Micros.of(reservation.created()), SUFFIX_MODULUS);
        return "r" + reservation.number() + "-" + Integer.toString(suffix, Character.MAX_RADIX);
    }
}
