package dlsms.integration.projection;

import static dlsms.integration.projection.Column.flag;
import static dlsms.integration.projection.Column.number;
import static dlsms.integration.projection.Column.optionalTime;
import static dlsms.integration.projection.Column.text;
import static dlsms.integration.projection.Column.time;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.AccountFlag;
import dlsms.core.seat.Allocation;
import dlsms.core.seat.Application;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Loan;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.LocalName;
import dlsms.core.seat.Offer;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.Party;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.PlanShape;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.SeatQuantity;
import dlsms.core.seat.SeatText;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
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
 * Defines the PostgreSQL columns of each kind of record. The projector, rebuilds, verification and the audit log's JSON
 * all use these definitions.
 */
final class RecordTable {

    static final RecordTable USERS = new RecordTable(
            "users",
            User.class,
            withProfile(List.of(
                    Column.text("student_id", User::studentId),
                    Column.text("name", User::name),
                    flag("staff", User::staff),
                    flag("operator", user -> user.role() == Role.OPERATOR),
                    time("created_at", User::created),
                    Column.text("user_group", user -> user.standing().group()),
                    Column.text("card", user -> user.standing().card()),
                    flag("blocked", user -> user.standing().blocked()),
                    number("no_shows", user -> user.standing().noShows().size()),
                    optionalTime("paused_until_at", user -> user.standing().pausedUntil()),
                    optionalTime("ends_at", user -> user.life().ends()),
                    Column.text(
                            "staff_branches",
                            user -> String.join("\n", user.standing().branches())))));

    static final RecordTable SEATS = new RecordTable(
            "seats",
            Seat.class,
            withDetails(List.of(
                    Column.text("branch", Seat::branch),
                    Column.text("area", Seat::area),
                    flag("has_power", Seat::power),
                    flag("has_monitor", Seat::monitor),
                    flag("maintenance", Seat::maintenance),
                    Column.text("label", Seat::label),
                    Column.text(
                            "features",
                            seat -> seat.details().features().stream()
                                    .map(SeatFeature::field)
                                    .collect(Collectors.joining(","))),
                    optionalTime("closed_from", seat -> closed(seat).map(Slot::start)),
                    optionalTime("closed_until", seat -> closed(seat).map(Slot::end)),
                    Column.text(
                            "closed_reason",
                            seat -> seat.details()
                                    .closing()
                                    .map(SeatDetails.Closing::reason)
                                    .orElse("")),
                    number("plan_x", seat -> position(seat).x()),
                    number("plan_y", seat -> position(seat).y()),
                    flag("retired", seat -> seat.details().retired()),
                    Column.text(
                            "lent",
                            seat -> seat.details().lent().stream()
                                    .map(slot -> slot.start() + "/" + slot.end())
                                    .collect(Collectors.joining("\n"))))));

    static final RecordTable RESERVATIONS = new RecordTable(
            "reservations",
            Reservation.class,
            List.of(
                    number("user_id", reservation -> reservation.user().value()),
                    number("seat_id", reservation -> reservation.seat().value()),
                    time("starts_at", reservation -> reservation.slot().start()),
                    time("ends_at", reservation -> reservation.slot().end()),
                    Column.text("status", reservation -> reservation.status().name()),
                    time("created_at", Reservation::created),
                    optionalTime("checked_in_at", Reservation::checkedIn),
                    optionalTime("release_at", Reservation::checkInDeadline),
                    new Column<>(
                            "first_id",
                            reservation -> reservation
                                    .details()
                                    .origin()
                                    .map(first -> first.id().value())),
                    new Column<>(
                            "proof",
                            reservation -> reservation.details().proof().map(Proof::field)),
                    flag("uncounted", reservation -> reservation.details().uncounted()),
                    optionalTime(
                            "reported_at",
                            reservation -> reservation.details().report().map(ReservationDetails.EmptyReport::time)),
                    new Column<>("party", reservation -> party(reservation.party()))));

    static final RecordTable WAITLIST = new RecordTable(
            "waitlist",
            WaitlistEntry.class,
            List.of(
                    number("user_id", entry -> entry.user().value()),
                    new Column<>("seat_id", entry -> entry.seat().map(SeatId::value)),
                    Column.text("branch", WaitlistEntry::branch),
                    Column.text("area", WaitlistEntry::area),
                    optionalTime("desired_at", WaitlistEntry::desired),
                    optionalTime("desired_until", WaitlistEntry::end),
                    time("created_at", WaitlistEntry::created),
                    optionalTime("notified_at", WaitlistEntry::notified),
                    new Column<>(
                            "offered_seat_id",
                            entry -> entry.offer().map(offer -> offer.seat().value())),
                    optionalTime("offer_over_at", entry -> entry.offer().map(Offer::until)),
                    new Column<>("offer_held", entry -> entry.offer().map(Offer::held))));

    static final RecordTable BOOKING_RULES = new RecordTable(
            "booking_rules",
            BookingRules.class,
            Stream.concat(
                            Stream.<Column<BookingRules>>of(
                                    Column.text("branch", RecordTable::branch),
                                    Column.text("area", RecordTable::area),
                                    Column.text(
                                            "user_group", rules -> rules.scope().group()),
                                    new Column<>(
                                            "first_day",
                                            rules -> rules.terms()
                                                    .days()
                                                    .map(days -> days.first().toString())),
                                    new Column<>(
                                            "last_day",
                                            rules -> rules.terms()
                                                    .days()
                                                    .map(days -> days.last().toString())),
                                    Column.text(
                                            "explanation",
                                            rules -> rules.terms().explanation())),
                            Stream.of(BookingRule.values())
                                    .map(rule -> new Column<BookingRules>(rule.field(), rules -> value(rules, rule))))
                    .toList());

    static final RecordTable OPENING_HOURS = new RecordTable(
            "opening_hours",
            OpeningHours.class,
            List.of(
                    Column.text("branch", RecordTable::branch),
                    Column.text("area", RecordTable::area),
                    new Column<>("time_zone", set -> set.zone().map(ZoneOffsets::zone)),
                    new Column<>("week", set -> HoursText.week(set.hours())),
                    new Column<>("special_days", set -> HoursText.special(set.hours()))));

    static final RecordTable PLACES = new RecordTable(
            "places",
            PlaceDetails.class,
            List.of(
                    Column.text("branch", RecordTable::branch),
                    Column.text("area", RecordTable::area),
                    Column.text("name", PlaceDetails::name),
                    Column.text("name_en", place -> place.localNames().getOrDefault(LocalName.EN, "")),
                    Column.text("name_de", place -> place.localNames().getOrDefault(LocalName.DE, "")),
                    Column.text("name_zh", place -> place.localNames().getOrDefault(LocalName.ZH, "")),
                    Column.text("floor", PlaceDetails::floor),
                    Column.text("contact", PlaceDetails::contact),
                    Column.text(
                            "plan",
                            place -> place.plan().stream()
                                    .map(PlanShape::toString)
                                    .collect(Collectors.joining("\n")))));

    static final RecordTable LOAN_PLACES = new RecordTable("loan_places", LoanPlace.class, LoanColumns.LOAN_PLACE);
    static final RecordTable LOANS = new RecordTable("loans", Loan.class, LoanColumns.LOAN);
    static final RecordTable ALLOCATIONS = new RecordTable("allocations", Allocation.class, LoanColumns.ALLOCATION);
    static final RecordTable APPLICATIONS = new RecordTable("applications", Application.class, LoanColumns.APPLICATION);

    /** All tables, each listed after the tables to which its rows refer. */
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
            APPLICATIONS);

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

    /** Appends the columns for texts and flags that came after level 1. */
    private static List<Column<User>> withProfile(List<Column<User>> columns) {
        Stream<Column<User>> texts = ProfileField.ADDED.stream()
                .map(field -> Column.text(
                        field.field(), user -> user.standing().profile().get(field)));
        Stream<Column<User>> flags = AccountFlag.ADDED.stream()
                .map(flag -> flag(flag.field(), user -> user.standing().has(flag)));
        return Stream.concat(columns.stream(), Stream.concat(texts, flags)).toList();
    }

    private static List<Column<Seat>> withDetails(List<Column<Seat>> columns) {
        Stream<Column<Seat>> quantities = Stream.of(SeatQuantity.values())
                .map(field -> number(field.field(), seat -> seat.details().quantity(field)));
        Stream<Column<Seat>> texts = Stream.of(SeatText.values())
                .map(field -> Column.text(
                        field.field(), seat -> seat.details().texts().getOrDefault(field, "")));
        return Stream.concat(columns.stream(), Stream.concat(quantities, texts)).toList();
    }

    private static Optional<?> value(BookingRules rules, BookingRule rule) {
        return switch (rule.kind()) {
            case NUMBER, TIME_OF_DAY -> rules.value(rule);
            case FLAG -> rules.value(rule).map(value -> value > 0);
            case TEXT -> Optional.ofNullable(rules.terms().texts().get(rule)).map(Cells::text);
        };
    }

    /** Returns the party as JSON, or empty if the user is alone and needs no approval. */
    private static Optional<String> party(Party party) {
        if (party.equals(Party.NONE)) {
            return Optional.empty();
        }
        var json = new JsonObject();
        json.addProperty("people", party.people());
        var guests = new JsonObject();
        party.guests()
                .forEach(guest -> guests.addProperty(
                        guest.user().toString(), guest.accepted().orElse(null)));
        json.add("guests", guests);
        json.addProperty("approved", party.approved());
        party.deadline().ifPresent(moment -> json.addProperty("pending_until", moment.toString()));
        return Optional.of(json.toString());
    }

    private static SeatDetails.Position position(Seat seat) {
        return seat.details().position().orElse(SeatDetails.Position.NONE);
    }

    private static Optional<Slot> closed(Seat seat) {
        return seat.details().closing().map(SeatDetails.Closing::slot);
    }

    private static String branch(PlaceRecord set) {
        return set.scope().branch();
    }

    private static String area(PlaceRecord set) {
        return set.scope().area();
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
            Optional<?> value = column.value().apply(record);
            json.add(column.name(), value.<JsonElement>map(RecordTable::json).orElse(JsonNull.INSTANCE));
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
