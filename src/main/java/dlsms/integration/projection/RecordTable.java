package dlsms.integration.projection;

import static dlsms.integration.projection.RecordColumn.number;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.BookingRules;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawResult;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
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
    static final RecordTable DRAW_ENTRIES = new RecordTable("draw_entries", DrawEntry.class, DrawColumns.ENTRY_COLUMNS);
    static final RecordTable DRAW_RESULTS =
            new RecordTable("draw_results", DrawResult.class, DrawColumns.RESULT_COLUMNS);
    static final RecordTable CUSTOM_TEXTS = new RecordTable("own_texts", CustomTexts.class, RecordColumns.CUSTOM_TEXTS);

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
            CUSTOM_TEXTS);

    private static final String NULL_TEXT = "none";

    private final String tableName;
    private final List<RecordColumn<StateRecord>> columns;
    private final String upsertSql;

    private <R extends StateRecord> RecordTable(String tableName, Class<R> type, List<RecordColumn<R>> columns) {
        this.tableName = tableName;
        this.columns = Stream.concat(
                        Stream.of(number("id", StateRecord::number)),
                        columns.stream().map(column -> column.forRecordType(type)))
                .toList();
        this.upsertSql =
                "INSERT INTO projection." + tableName + " (epoch, " + joinColumnNames("", ", ") + ") VALUES (:epoch, "
                        + joinColumnNames(":", ", ") + ") ON CONFLICT (epoch, id) DO UPDATE SET "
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
            case CustomTexts customTexts -> CUSTOM_TEXTS;
        };
    }

    String tableName() {
        return tableName;
    }

    private String joinColumnNames(String prefix, String separator) {
        return columns.stream().map(column -> prefix + column.name()).collect(Collectors.joining(separator));
    }

    /**
     * Returns the SQL that inserts or updates a row. The caller must set the parameter {@code epoch}, and call
     * {@link #bind} to set the other parameters.
     */
    String upsertSql() {
        return upsertSql;
    }

    void bind(PreparedBatch row, StateRecord record) {
        for (RecordColumn<StateRecord> column : columns) {
            Optional<?> value = column.value().apply(record);
            row.bind(column.name(), value.map(RecordTable::toSqlValue));
        }
    }

    private static Object toSqlValue(Object value) {
        return value instanceof Instant moment ? moment.atOffset(ZoneOffset.UTC) : value;
    }

    /** Returns the SQL that selects all rows of one epoch. */
    String selectSql() {
        return "SELECT " + joinColumnNames("", ", ") + " FROM projection." + tableName + " WHERE epoch = :epoch";
    }

    /** Returns the record as JSON for the audit log. */
    static JsonObject toJson(StateRecord record) {
        var json = new JsonObject();
        for (RecordColumn<StateRecord> column : of(record).columns) {
            if (column.isAudited().test(record)) {
                Optional<?> value = column.value().apply(record);
                json.add(
                        column.name(),
                        value.<JsonElement>map(RecordTable::toJson).orElse(JsonNull.INSTANCE));
            }
        }
        return json;
    }

    private static JsonPrimitive toJson(Object value) {
        return switch (value) {
            case Number number -> new JsonPrimitive(number);
            case Boolean flag -> new JsonPrimitive(flag);
            case Object other -> new JsonPrimitive(other.toString());
        };
    }

    /** Formats a record as one line, for comparison with its row in PostgreSQL. */
    static String formatRow(StateRecord record) {
        return of(record).columns.stream()
                .map(column -> column.value()
                        .apply(record)
                        .map(RecordTable::formatValue)
                        .orElse(NULL_TEXT))
                .collect(Collectors.joining("|"));
    }

    private static String formatValue(Object value) {
        return value instanceof Boolean flag ? flag ? "t" : "f" : value.toString();
    }

    /** Formats a row from PostgreSQL in the same way as {@link #formatRow(StateRecord)}. */
    String formatRow(ResultSet row) throws SQLException {
        var text = new StringBuilder();
        for (RecordColumn<StateRecord> column : columns) {
            text.append(text.isEmpty() ? "" : "|").append(formatValue(row, column));
        }
        return text.toString();
    }

    private static String formatValue(ResultSet row, RecordColumn<StateRecord> column) throws SQLException {
        String value = column.isTimestamp()
                ? Optional.ofNullable(row.getObject(column.name(), OffsetDateTime.class))
                        .map(time -> time.toInstant().toString())
                        .orElse(NULL_TEXT)
                : row.getString(column.name());
        return row.wasNull() ? NULL_TEXT : value;
    }
}
