package dlsms.integration.projection;

import static dlsms.integration.projection.Column.number;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dlsms.core.seat.Allocation;
import dlsms.core.seat.Application;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.DrawResult;
import dlsms.core.seat.Loan;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * The PostgreSQL table for one record type. Provides the table's SQL, and formats rows as text or as audit log JSON.
 */
final class RecordTable {

    static final RecordTable USERS = new RecordTable("users", User.class, RecordColumns.USERS);
    static final RecordTable SEATS = new RecordTable("seats", Seat.class, RecordColumns.SEATS);
    static final RecordTable RESERVATIONS =
            new RecordTable("reservations", Reservation.class, RecordColumns.RESERVATIONS);
    static final RecordTable WAITLIST = new RecordTable("waitlist", WaitlistEntry.class, RecordColumns.WAITLIST);
    static final RecordTable BOOKING_RULES =
            new RecordTable("booking_rules", BookingRules.class, RecordColumns.BOOKING_RULES);
    static final RecordTable OPENING_HOURS =
            new RecordTable("opening_hours", OpeningHours.class, RecordColumns.OPENING_HOURS);
    static final RecordTable PLACES = new RecordTable("places", PlaceDetails.class, RecordColumns.PLACES);
    static final RecordTable LOAN_PLACES = new RecordTable("loan_places", LoanPlace.class, LoanColumns.LOAN_PLACE);
    static final RecordTable LOANS = new RecordTable("loans", Loan.class, LoanColumns.LOAN);
    static final RecordTable ALLOCATIONS = new RecordTable("allocations", Allocation.class, LoanColumns.ALLOCATION);
    static final RecordTable APPLICATIONS = new RecordTable("applications", Application.class, LoanColumns.APPLICATION);
    static final RecordTable DRAW_ENTRIES = new RecordTable("draw_entries", DrawEntry.class, DrawColumns.ENTRY);
    static final RecordTable DRAW_RESULTS = new RecordTable("draw_results", DrawResult.class, DrawColumns.RESULT);
    static final RecordTable OWN_TEXTS = new RecordTable("own_texts", OwnTexts.class, RecordColumns.OWN_TEXTS);

    /** All tables in dependency order, referenced tables first. */
    static final List<RecordTable> ALL = List.of(
            USERS,
            SEATS,
            RESERVATIONS,
            WAITLIST,
            BOOKING_RULES,
            OPENING_HOURS,
            PLACES,
            LOAN_PLACES,
            ALLOCATIONS,
            LOANS,
            APPLICATIONS,
            DRAW_ENTRIES,
            DRAW_RESULTS,
            OWN_TEXTS);

    private static final String NONE = "none";

    private final String title;
    private final List<Column<StateRecord>> columns;
    private final String insert;

    private <R extends StateRecord> RecordTable(String title, Class<R> type, List<Column<R>> columns) {
        this.title = title;
        this.columns = Stream.concat(
                        Stream.of(number("id", StateRecord::number)),
                        columns.stream().map(column -> column.of(type)))
                .toList();
        this.insert = "INSERT INTO projection." + title + " (epoch, " + names("", ", ") + ") VALUES (:epoch, "
                + names(":", ", ") + ") ON CONFLICT (epoch, id) DO UPDATE SET "
                + this.columns.stream()
                        .map(column -> column.name() + " = EXCLUDED." + column.name())
                        .collect(Collectors.joining(", "));
    }

    static RecordTable of(StateRecord record) {
        return switch (record) {
            case User user -> USERS;
            case Seat seat -> SEATS;
            case Reservation reservation -> RESERVATIONS;
            case WaitlistEntry entry -> WAITLIST;
            case BookingRules rules -> BOOKING_RULES;
            case OpeningHours hours -> OPENING_HOURS;
            case PlaceDetails details -> PLACES;
            case LoanPlace place -> LOAN_PLACES;
            case Loan loan -> LOANS;
            case Allocation allocation -> ALLOCATIONS;
            case Application application -> APPLICATIONS;
            case DrawEntry entry -> DRAW_ENTRIES;
            case DrawResult result -> DRAW_RESULTS;
            case OwnTexts own -> OWN_TEXTS;
        };
    }

    String title() {
        return title;
    }

    private String names(String before, String between) {
        return columns.stream().map(column -> before + column.name()).collect(Collectors.joining(between));
    }

    /** Returns the SQL that inserts or updates a row. It needs {@code epoch} and the values of {@link #bind}. */
    String insert() {
        return insert;
    }

    void bind(PreparedBatch row, StateRecord record) {
        for (Column<StateRecord> column : columns) {
            Optional<?> value = column.value().apply(record);
            row.bind(column.name(), value.map(RecordTable::bound));
        }
    }

    private static Object bound(Object value) {
        return value instanceof Instant moment ? moment.atOffset(ZoneOffset.UTC) : value;
    }

    /** Returns the SQL that selects all rows of one epoch. */
    String query() {
        return "SELECT " + names("", ", ") + " FROM projection." + title + " WHERE epoch = :epoch";
    }

    /** Returns the record as JSON for the audit log. */
    static JsonObject json(StateRecord record) {
        var json = new JsonObject();
        for (Column<StateRecord> column : of(record).columns) {
            if (column.isAudited().test(record)) {
                Optional<?> value = column.value().apply(record);
                json.add(
                        column.name(), value.<JsonElement>map(RecordTable::json).orElse(JsonNull.INSTANCE));
            }
        }
        return json;
    }

    private static JsonPrimitive json(Object value) {
        return switch (value) {
            case Number number -> new JsonPrimitive(number);
            case Boolean flag -> new JsonPrimitive(flag);
            case Object other -> new JsonPrimitive(other.toString());
        };
    }

    /** Formats a record as one line, for comparison with its row in PostgreSQL. */
    static String text(StateRecord record) {
        return of(record).columns.stream()
                .map(column ->
                        column.value().apply(record).map(RecordTable::cell).orElse(NONE))
                .collect(Collectors.joining("|"));
    }

    private static String cell(Object value) {
        return value instanceof Boolean flag ? flag ? "t" : "f" : value.toString();
    }

    /** Formats a row from PostgreSQL in the same way as {@link #text(StateRecord)}. */
    String text(ResultSet row) throws SQLException {
        var text = new StringBuilder();
        for (Column<StateRecord> column : columns) {
            text.append(text.isEmpty() ? "" : "|").append(cell(row, column));
        }
        return text.toString();
    }

    private static String cell(ResultSet row, Column<StateRecord> column) throws SQLException {
        String value = column.isTime()
                ? Optional.ofNullable(row.getObject(column.name(), OffsetDateTime.class))
                        .map(time -> time.toInstant().toString())
                        .orElse(NONE)
                : row.getString(column.name());
        return row.wasNull() ? NONE : value;
    }
}
