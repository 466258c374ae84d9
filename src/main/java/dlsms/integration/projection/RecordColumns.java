package dlsms.integration.projection;

import static dlsms.integration.projection.Column.flag;
import static dlsms.integration.projection.Column.number;
import static dlsms.integration.projection.Column.optionalTime;
import static dlsms.integration.projection.Column.text;
import static dlsms.integration.projection.Column.time;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.AccountFlag;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.ImportSource;
import dlsms.core.seat.LibraryDetail;
import dlsms.core.seat.LocalName;
import dlsms.core.seat.Offer;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.Party;
import dlsms.core.seat.Picture;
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
import dlsms.core.seat.TermsOfUse;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.time.DayOfWeek;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the columns of accounts, seats, reservations, the waitlist and settings. See also {@link LoanColumns}. */
final class RecordColumns {

    static final List<Column<User>> USERS = withProfile(List.of(
            text("student_id", User::studentId),
            text("name", User::name),
            flag("staff", User::staff),
            flag("operator", user -> user.role() == Role.OPERATOR),
            time("created_at", User::created),
            text("user_group", user -> user.standing().group()),
            text("card", user -> user.standing().card()),
            flag("blocked", user -> user.standing().blocked()),
            number("no_shows", user -> user.standing().allNoShows().size()),
            optionalTime("paused_until_at", user -> user.standing().pausedUntil()),
            text(
                    "paused_in",
                    user -> user.standing().history().localPenalties().stream()
                            .filter(local -> local.pausedUntil().isPresent())
                            .map(local -> local.place().area().isEmpty()
                                    ? local.place().branch()
                                    : local.place().area())
                            .collect(Collectors.joining(", "))),
            optionalTime("ends_at", user -> user.life().ends()),
            text("staff_branches", user -> String.join("\n", user.assignment().branches())),
            // Empty for managers of single branches, whose rows older releases write too.
            text(
                    "staff_role",
                    user -> user.assignment().needsStaffRoles()
                            ? user.assignment().role().field()
                            : ""),
            flag("staff_everywhere", user -> user.assignment().everywhere()),
            new Column<User>(
                            "second_factor",
                            user -> user.security().secondFactor().map(any -> true))
                    .auditedOnlyIfSet(),
            new Column<User>("keys", RecordColumns::keys).auditedOnlyIfSet(),
            new Column<User>(
                            "page_language",
                            user -> Optional.of(user.standing().profile().pageLanguage())
                                    .filter(tag -> !tag.isEmpty()))
                    .auditedOnlyIfSet(),
            new Column<User>(
                            "terms_language",
                            user -> user.standing().access().terms().flatMap(TermsOfUse.Acceptance::translation))
                    .auditedOnlyIfSet()));

    static final List<Column<Seat>> SEATS = withDetails(List.of(
            text("branch", Seat::branch),
            text("area", Seat::area),
            flag("has_power", Seat::power),
            flag("has_monitor", Seat::monitor),
            flag("maintenance", Seat::maintenance),
            text("label", Seat::label),
            text(
                    "features",
                    seat -> seat.details().features().stream()
                            .map(SeatFeature::field)
                            .collect(Collectors.joining(","))),
            optionalTime("closed_from", seat -> closed(seat).map(Slot::start)),
            optionalTime("closed_until", seat -> closed(seat).map(Slot::end)),
            text(
                    "closed_reason",
                    seat -> firstClosure(seat).map(SeatDetails.Closing::reason).orElse("")),
            text(
                    "more_closures",
                    seat -> seat.details().closings().stream()
                            .skip(1)
                            .map(each -> each.slot().start() + "/" + each.slot().end() + " " + each.reason())
                            .collect(Collectors.joining("\n"))),
            number("plan_x", seat -> position(seat).x()),
            number("plan_y", seat -> position(seat).y()),
            flag("retired", seat -> seat.details().retired()),
            text(
                    "lent",
                    seat -> seat.details().lent().stream()
                            .map(slot -> slot.start() + "/" + slot.end())
                            .collect(Collectors.joining("\n"))),
            new Column<Seat>(
                            "report",
                            seat -> seat.details()
                                    .report()
                                    .map(report -> report.kind().name()))
                    .auditedOnlyIfSet(),
            Column.<Seat>optionalTime(
                            "reported_until",
                            seat -> seat.details()
                                    .report()
                                    .map(report -> report.period().end()))
                    .auditedOnlyIfSet(),
            picture(seat -> seat.details().picture()),
            descriptions(seat -> seat.details().picture())));

    static final List<Column<Reservation>> RESERVATIONS = List.of(
            number("user_id", reservation -> reservation.user().value()),
            number("seat_id", reservation -> reservation.seat().value()),
            time("starts_at", reservation -> reservation.slot().start()),
            time("ends_at", reservation -> reservation.slot().end()),
            text("status", reservation -> reservation.status().name()),
            time("created_at", Reservation::created),
            optionalTime("checked_in_at", Reservation::checkedIn),
            optionalTime("release_at", Reservation::checkInDeadline),
            new Column<>(
                    "first_id",
                    reservation -> reservation
                            .details()
                            .origin()
                            .map(first -> first.id().value())),
            new Column<>("proof", reservation -> reservation.details().proof().map(Proof::field)),
            flag("uncounted", reservation -> reservation.details().uncounted()),
            new Column<>(
                    "source_id",
                    reservation ->
                            reservation.details().source().map(ImportSource::id).map(Cells::text)),
            optionalTime(
                    "reported_at",
                    reservation -> reservation.details().report().map(ReservationDetails.EmptyReport::time)),
            new Column<>("party", reservation -> party(reservation.party())),
            flag("continued", Reservation::isContinued),
            new Column<>(
                    "series_id", reservation -> reservation.details().series().map(ReservationId::value)),
            flag("interrupted", reservation -> reservation.details().interrupted()),
            number("extensions", reservation -> reservation.details().extensions()),
            flag("no_check_in", reservation -> reservation.details().noCheckIn()),
            new Column<>(
                    "seat_problem",
                    reservation -> reservation
                            .details()
                            .problem()
                            .map(problem -> problem.kind().name())),
            Column.<Reservation>optionalTime(
                            "counted_from", reservation -> reservation.details().countedFrom())
                    .auditedOnlyIfSet());

    static final List<Column<WaitlistEntry>> WAITLIST = List.of(
            number("user_id", entry -> entry.user().value()),
            new Column<>("seat_id", entry -> entry.seat().map(SeatId::value)),
            text("branch", WaitlistEntry::branch),
            text("area", WaitlistEntry::area),
            optionalTime("desired_at", WaitlistEntry::desired),
            optionalTime("desired_until", WaitlistEntry::end),
            time("created_at", WaitlistEntry::created),
            optionalTime("notified_at", WaitlistEntry::notified),
            new Column<>(
                    "offered_seat_id",
                    entry -> entry.offer().map(offer -> offer.seat().value())),
            optionalTime("offer_over_at", entry -> entry.offer().map(Offer::until)),
            new Column<>("offer_held", entry -> entry.offer().map(Offer::held)));

    static final List<Column<BookingRules>> BOOKING_RULES = Stream.concat(
                    Stream.<Column<BookingRules>>of(
                            text("branch", RecordColumns::branch),
                            text("area", RecordColumns::area),
                            text("user_group", rules -> rules.scope().group()),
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
                            new Column<>("weekdays", RecordColumns::weekdays).auditedOnlyIfSet(),
                            text("explanation", rules -> rules.terms().explanation())),
                    Stream.of(BookingRule.values()).map(RecordColumns::column))
            .toList();

    static final List<Column<OpeningHours>> OPENING_HOURS = List.of(
            text("branch", RecordColumns::branch),
            text("area", RecordColumns::area),
            new Column<>("time_zone", set -> set.zone().map(ZoneOffsets::zone)),
            new Column<>("week", set -> HoursText.week(set.hours())),
            new Column<>("special_days", set -> HoursText.special(set.hours())));

    static final List<Column<PlaceDetails>> PLACES = withLibraryDetails(List.of(
            text("branch", RecordColumns::branch),
            text("area", RecordColumns::area),
            text("name", PlaceDetails::name),
            text("name_en", place -> place.localNames().getOrDefault("en", "")),
            text("name_de", place -> place.localNames().getOrDefault("de", "")),
            text("name_zh", place -> place.localNames().getOrDefault("zh", "")),
            text("other_names", RecordColumns::otherNames)
                    .auditedOnlyIf(
                            place -> !LocalName.others(place.localNames()).isEmpty()),
            text("floor", PlaceDetails::floor),
            text("contact", PlaceDetails::contact),
            text("plan", place -> place.plan().stream().map(PlanShape::toString).collect(Collectors.joining("\n"))),
            picture(PlaceDetails::picture),
            descriptions(PlaceDetails::picture)));

    /** The texts themselves are omitted, because each change would copy a whole language to the audit log twice. */
    static final List<Column<OwnTexts>> OWN_TEXTS = List.of(
            text("language", OwnTexts::language),
            number("text_count", own -> own.texts().size()));

    private RecordColumns() {}

    /** Returns a line for each key of a program, with its kind, its end and the number of its issuer. */
    private static Optional<String> keys(User user) {
        return user.security().keys().stream()
                .map(key -> key.kind() + " " + key.until().truncatedTo(ChronoUnit.SECONDS) + " " + key.issuer())
                .reduce((one, other) -> one + "\n" + other);
    }

    /** Appends the library's terms, links and colour. The logo is too large to be logged with each change. */
    private static List<Column<PlaceDetails>> withLibraryDetails(List<Column<PlaceDetails>> columns) {
        Stream<Column<PlaceDetails>> details = Stream.of(
                        LibraryDetail.COLOUR,
                        LibraryDetail.IMPRINT_URL,
                        LibraryDetail.PRIVACY_URL,
                        LibraryDetail.ACCESSIBILITY_URL,
                        LibraryDetail.TERMS_VERSION,
                        LibraryDetail.TERMS_TEXT,
                        LibraryDetail.TERMS_URL)
                .map(detail -> new Column<PlaceDetails>(
                                detail.field(),
                                place -> place.isAudited()
                                        ? Optional.ofNullable(place.library().get(detail))
                                                .map(Cells::text)
                                        : Optional.empty())
                        .auditedOnlyIf(PlaceDetails::isAudited));
        Stream<Column<PlaceDetails>> languages = Stream.of(
                new Column<PlaceDetails>(
                                "default_language",
                                place -> Optional.ofNullable(place.library().get(LibraryDetail.DEFAULT_LANGUAGE)))
                        .auditedOnlyIfSet(),
                new Column<PlaceDetails>(
                                "terms_translations",
                                place -> TermsOfUse.of(place).translations().entrySet().stream()
                                        .map(each -> each.getKey() + ": " + each.getValue())
                                        .reduce((one, other) -> one + "\n\n" + other))
                        .auditedOnlyIfSet());
        return Stream.concat(columns.stream(), Stream.concat(details, languages))
                .toList();
    }

    private static <R extends StateRecord> Column<R> picture(Function<R, Picture> of) {
        return new Column<R>(
                        "picture",
                        record -> Optional.of(of.apply(record).file().hash()).filter(hash -> !hash.isEmpty()))
                .auditedOnlyIfSet();
    }

    private static <R extends StateRecord> Column<R> descriptions(Function<R, Picture> of) {
        return new Column<R>(
                        "descriptions",
                        record -> of.apply(record).descriptions().entrySet().stream()
                                .map(each -> each.getKey() + ": " + each.getValue())
                                .reduce((one, other) -> one + "\n" + other))
                .auditedOnlyIfSet();
    }

    private static String otherNames(PlaceDetails place) {
        var json = new JsonObject();
        LocalName.others(place.localNames()).forEach(json::addProperty);
        return json.toString();
    }

    /** Appends the columns for the text fields and flags added after level 1. */
    private static List<Column<User>> withProfile(List<Column<User>> columns) {
        Stream<Column<User>> texts = ProfileField.ADDED.stream()
                .map(field ->
                        text(field.field(), user -> user.standing().profile().get(field)));
        Stream<Column<User>> flags = AccountFlag.ADDED.stream()
                .map(flag -> flag(flag.field(), user -> user.standing().has(flag)));
        return Stream.concat(columns.stream(), Stream.concat(texts, flags)).toList();
    }

    private static List<Column<Seat>> withDetails(List<Column<Seat>> columns) {
        Stream<Column<Seat>> quantities = Stream.of(SeatQuantity.values())
                .map(field -> number(field.field(), seat -> seat.details().quantity(field)));
        Stream<Column<Seat>> texts = Stream.of(SeatText.values())
                .map(field -> text(field.field(), seat -> seat.details().texts().getOrDefault(field, "")));
        return Stream.concat(columns.stream(), Stream.concat(quantities, texts)).toList();
    }

    /** Returns a rule's column. Older releases must seal the same audit rows, so newer rules appear only if set. */
    private static Column<BookingRules> column(BookingRule rule) {
        var column = new Column<BookingRules>(rule.field(), rules -> value(rules, rule));
        return rule.compareTo(BookingRule.LIMITS_FOR_DESK_STAFF) < 0 ? column : column.auditedOnlyIfSet();
    }

    private static Optional<String> weekdays(BookingRules rules) {
        List<DayOfWeek> days = rules.terms().weekdays();
        return days.isEmpty()
                ? Optional.empty()
                : Optional.of(days.stream().map(DayOfWeek::name).collect(Collectors.joining(", ")));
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
        party.distinctGuests()
                .forEach(guest -> guests.addProperty(
                        guest.user().toString(), guest.accepted().orElse(null)));
        json.add("guests", guests);
        json.addProperty("approved", party.approved());
        party.deadline().ifPresent(moment -> json.addProperty("pending_until", moment.toString()));
        if (!party.present().isEmpty()) {
            var present = new JsonArray();
            party.present().forEach(member -> present.add(member.value()));
            json.add("present", present);
        }
        return Optional.of(json.toString());
    }

    private static SeatDetails.Position position(Seat seat) {
        return seat.details().position().orElse(SeatDetails.Position.NONE);
    }

    private static Optional<Slot> closed(Seat seat) {
        return firstClosure(seat).map(SeatDetails.Closing::slot);
    }

    private static Optional<SeatDetails.Closing> firstClosure(Seat seat) {
        return seat.details().closings().stream().findFirst();
    }

    private static String branch(PlaceRecord set) {
        return set.scope().branch();
    }

    private static String area(PlaceRecord set) {
        return set.scope().area();
    }
}
