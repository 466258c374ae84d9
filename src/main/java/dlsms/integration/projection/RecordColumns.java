package dlsms.integration.projection;

import static dlsms.integration.projection.RecordColumn.flag;
import static dlsms.integration.projection.RecordColumn.number;
import static dlsms.integration.projection.RecordColumn.optionalTime;
import static dlsms.integration.projection.RecordColumn.text;
import static dlsms.integration.projection.RecordColumn.time;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.AccountFlag;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.ImportSource;
import dlsms.core.model.LibraryDetail;
import dlsms.core.model.Offer;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.OwnFeatures;
import dlsms.core.model.Party;
import dlsms.core.model.Picture;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlaceNameField;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.PlanShape;
import dlsms.core.model.ProfileField;
import dlsms.core.model.PublicNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.SeatText;
import dlsms.core.model.StateRecord;
import dlsms.core.model.TermsOfUse;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.DayOfWeek;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the columns of accounts, seats, reservations, the waitlist and settings. See also {@link LoanColumns}. */
final class RecordColumns {

    static final List<RecordColumn<User>> USERS = appendProfileColumns(List.of(
            text("student_id", User::studentId),
            text("name", User::name),
            flag("staff", User::isStaff),
            flag("operator", user -> user.role() == Role.OPERATOR),
            time("created_at", User::created),
            text("user_group", user -> user.details().groups().first()),
            text("card", user -> user.details().card()),
            flag("blocked", user -> user.details().isBlocked()),
            number("no_shows", user -> user.details().allNoShows().size()),
            optionalTime("paused_until_at", user -> user.details().pausedUntil()),
            text(
                    "paused_in",
                    user -> user.details().history().localPenalties().stream()
                            .filter(penalty -> penalty.pausedUntil().isPresent())
                            .map(penalty -> penalty.place().area().isEmpty()
                                    ? penalty.place().branch()
                                    : penalty.place().area())
                            .collect(Collectors.joining(", "))),
            optionalTime("ends_at", user -> user.lifecycle().expiresAt()),
            text("staff_branches", user -> String.join("\n", user.assignment().branches())),
            // The column stays empty for a manager who is restricted to certain branches. Existing rows have no role
            // for such an account, and must still pass the verification.
            text(
                    "staff_role",
                    user -> user.assignment().hasExplicitRole()
                            ? user.assignment().role().externalName()
                            : ""),
            flag("staff_everywhere", user -> user.assignment().everywhere()),
            new RecordColumn<User>(
                            "second_factor",
                            user -> user.security().secondFactor().map(any -> true))
                    .auditedOnlyIfSet(),
            new RecordColumn<User>("keys", RecordColumns::formatKeys).auditedOnlyIfSet(),
            new RecordColumn<User>(
                            "page_language",
                            user -> Optional.of(user.details().profile().pageLanguage())
                                    .filter(tag -> !tag.isEmpty()))
                    .auditedOnlyIfSet(),
            new RecordColumn<User>(
                            "terms_language",
                            user -> user.details().access().terms().flatMap(TermsOfUse.Acceptance::translationTag))
                    .auditedOnlyIfSet(),
            new RecordColumn<User>(
                            "more_groups",
                            user -> Optional.of(user.details()
                                            .groups()
                                            .withoutFirst()
                                            .text())
                                    .filter(text -> !text.isEmpty()))
                    .auditedOnlyIfSet(),
            RecordColumn.<User>optionalTime(
                            "blocked_until_at",
                            user -> user.details().access().block().until())
                    .auditedOnlyIfSet()));

    static final List<RecordColumn<Seat>> SEATS = appendSeatDetailColumns(List.of(
            text("branch", Seat::branch),
            text("area", Seat::area),
            flag("has_power", Seat::power),
            flag("has_monitor", Seat::monitor),
            flag("maintenance", Seat::maintenance),
            text("label", Seat::label),
            text(
                    "features",
                    seat -> seat.details().features().stream()
                            .map(SeatFeature::fieldName)
                            .collect(Collectors.joining(","))),
            optionalTime("closed_from", seat -> firstClosedPeriod(seat).map(Slot::start)),
            optionalTime("closed_until", seat -> firstClosedPeriod(seat).map(Slot::end)),
            text(
                    "closed_reason",
                    seat -> firstClosure(seat).map(SeatDetails.Closure::reason).orElse("")),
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
            new RecordColumn<Seat>(
                            "report",
                            seat -> seat.details()
                                    .report()
                                    .map(report -> report.kind().name()))
                    .auditedOnlyIfSet(),
            RecordColumn.<Seat>optionalTime(
                            "reported_until",
                            seat -> seat.details()
                                    .report()
                                    .map(report -> report.period().end()))
                    .auditedOnlyIfSet(),
            pictureColumn(seat -> seat.details().picture()),
            descriptionsColumn(seat -> seat.details().picture())));

    static final List<RecordColumn<Reservation>> RESERVATIONS = List.of(
            number("user_id", reservation -> reservation.user().value()),
            number("seat_id", reservation -> reservation.seat().value()),
            time("starts_at", reservation -> reservation.slot().start()),
            time("ends_at", reservation -> reservation.slot().end()),
            text("status", reservation -> reservation.status().name()),
            time("created_at", Reservation::created),
            optionalTime("checked_in_at", Reservation::checkedIn),
            optionalTime("release_at", Reservation::checkInDeadline),
            new RecordColumn<>(
                    "first_id",
                    reservation -> reservation
                            .details()
                            .origin()
                            .map(first -> first.id().value())),
            new RecordColumn<>(
                    "proof", reservation -> reservation.details().proof().map(Proof::apiName)),
            flag("uncounted", reservation -> reservation.details().uncounted()),
            new RecordColumn<>(
                    "source_id",
                    reservation ->
                            reservation.details().source().map(ImportSource::id).map(SqlValues::sanitize)),
            optionalTime(
                    "reported_at",
                    reservation -> reservation.details().emptyReport().map(ReservationDetails.EmptyReport::time)),
            new RecordColumn<>("party", reservation -> partyJson(reservation.party())),
            flag("continued", Reservation::isContinued),
            new RecordColumn<>(
                    "series_id", reservation -> reservation.details().series().map(ReservationId::value)),
            flag("interrupted", reservation -> reservation.details().interrupted()),
            number("extensions", reservation -> reservation.details().extensions()),
            flag("no_check_in", reservation -> reservation.details().noCheckIn()),
            new RecordColumn<>(
                    "seat_problem",
                    reservation -> reservation
                            .details()
                            .problem()
                            .map(problem -> problem.kind().name())),
            RecordColumn.<Reservation>optionalTime(
                            "counted_from", reservation -> reservation.details().countedFrom())
                    .auditedOnlyIfSet(),
            new RecordColumn<Reservation>(
                            "reserved_by_staff",
                            reservation ->
                                    reservation.details().reservedByStaff() ? Optional.of(true) : Optional.empty())
                    .auditedOnlyIfSet());

    static final List<RecordColumn<WaitlistEntry>> WAITLIST = List.of(
            number("user_id", entry -> entry.user().value()),
            new RecordColumn<>("seat_id", entry -> entry.seat().map(SeatId::value)),
            text("branch", WaitlistEntry::branch),
            text("area", WaitlistEntry::area),
            optionalTime("desired_at", WaitlistEntry::desired),
            optionalTime("desired_until", WaitlistEntry::end),
            time("created_at", WaitlistEntry::created),
            optionalTime("notified_at", WaitlistEntry::notified),
            new RecordColumn<>(
                    "offered_seat_id",
                    entry -> entry.offer().map(offer -> offer.seat().value())),
            optionalTime("offer_over_at", entry -> entry.offer().flatMap(Offer::deadline)),
            new RecordColumn<>("offer_held", entry -> entry.offer().map(Offer::held)));

    static final List<RecordColumn<BookingRules>> BOOKING_RULES = Stream.concat(
                    Stream.<RecordColumn<BookingRules>>of(
                            text("branch", RecordColumns::branch),
                            text("area", RecordColumns::area),
                            text("user_group", rules -> rules.scope().group()),
                            new RecordColumn<>(
                                    "first_day",
                                    rules -> rules.terms()
                                            .days()
                                            .map(days -> days.first().toString())),
                            new RecordColumn<>(
                                    "last_day",
                                    rules -> rules.terms()
                                            .days()
                                            .map(days -> days.last().toString())),
                            new RecordColumn<>("weekdays", RecordColumns::formatWeekdays).auditedOnlyIfSet(),
                            text("explanation", rules -> rules.terms().explanation())),
                    Stream.of(BookingRule.values()).map(RecordColumns::ruleColumn))
            .toList();

    static final List<RecordColumn<OpeningHours>> OPENING_HOURS = List.of(
            text("branch", RecordColumns::branch),
            text("area", RecordColumns::area),
            new RecordColumn<>("time_zone", settings -> settings.zone().map(ZoneOffsets::zone)),
            new RecordColumn<>("week", settings -> OpeningHoursFormat.formatWeek(settings.hours())),
            new RecordColumn<>("special_days", settings -> OpeningHoursFormat.formatSpecialDays(settings.hours())));

    static final List<RecordColumn<PlaceDetails>> PLACES = appendLibraryColumns(List.of(
            text("branch", RecordColumns::branch),
            text("area", RecordColumns::area),
            text("name", PlaceDetails::name),
            text("name_en", place -> place.translatedNames().getOrDefault("en", "")),
            text("name_de", place -> place.translatedNames().getOrDefault("de", "")),
            text("name_zh", place -> place.translatedNames().getOrDefault("zh", "")),
            text("other_names", RecordColumns::otherNamesJson)
                    .auditedOnlyIf(place -> !PlaceNameField.namesInOtherLanguages(place.translatedNames())
                            .isEmpty()),
            text("floor", PlaceDetails::floor),
            text("contact", PlaceDetails::contact),
            text("plan", place -> place.plan().stream().map(PlanShape::toString).collect(Collectors.joining("\n"))),
            new RecordColumn<PlaceDetails>(
                            "public_room_times",
                            place -> place.hasPublicRoomTimes() ? Optional.of(true) : Optional.empty())
                    .auditedOnlyIfSet(),
            new RecordColumn<PlaceDetails>(
                            "notice_text",
                            place -> PublicNotice.of(place).map(notice -> SqlValues.sanitize(notice.text())))
                    .auditedOnlyIfSet(),
            RecordColumn.<PlaceDetails>optionalTime(
                            "notice_end_time", place -> PublicNotice.of(place).map(PublicNotice::end))
                    .auditedOnlyIfSet(),
            pictureColumn(PlaceDetails::picture),
            descriptionsColumn(PlaceDetails::picture),
            new RecordColumn<PlaceDetails>("seat_features", RecordColumns::ownFeaturesJson).auditedOnlyIfSet()));

    /**
     * The columns of a language's custom texts. Only the number of texts is stored. Otherwise each change would copy
     * all of the language's texts to the audit log twice, as the old and the new value.
     */
    static final List<RecordColumn<CustomTexts>> CUSTOM_TEXTS = List.of(
            text("language", CustomTexts::language),
            number("text_count", customTexts -> customTexts.texts().size()));

    private RecordColumns() {}

    /** Returns one line per API or device key, with the key's kind, expiry time and issuer. */
    private static Optional<String> formatKeys(User user) {
        return user.security().keys().stream()
                .map(key -> key.kind() + " " + key.expiresAt().truncatedTo(ChronoUnit.SECONDS) + " " + key.issuer())
                .reduce((one, other) -> one + "\n" + other);
    }

    /**
     * Appends the columns for the library's terms of use, links and colour. The logo has no column, because it is too
     * large to copy to the audit log with each change.
     */
    private static List<RecordColumn<PlaceDetails>> appendLibraryColumns(List<RecordColumn<PlaceDetails>> columns) {
        Stream<RecordColumn<PlaceDetails>> details = Stream.of(
                        LibraryDetail.COLOUR,
                        LibraryDetail.IMPRINT_URL,
                        LibraryDetail.PRIVACY_URL,
                        LibraryDetail.ACCESSIBILITY_URL,
                        LibraryDetail.TERMS_VERSION,
                        LibraryDetail.TERMS_TEXT,
                        LibraryDetail.TERMS_URL)
                .map(detail -> new RecordColumn<PlaceDetails>(
                                detail.fieldName(),
                                place -> place.isAudited()
                                        ? Optional.ofNullable(place.library().get(detail))
                                                .map(SqlValues::sanitize)
                                        : Optional.empty())
                        .auditedOnlyIf(PlaceDetails::isAudited));
        Stream<RecordColumn<PlaceDetails>> languages = Stream.of(
                new RecordColumn<PlaceDetails>(
                                "default_language",
                                place -> Optional.ofNullable(place.library().get(LibraryDetail.DEFAULT_LANGUAGE)))
                        .auditedOnlyIfSet(),
                new RecordColumn<PlaceDetails>(
                                "terms_translations",
                                place -> TermsOfUse.of(place).translations().entrySet().stream()
                                        .map(each -> each.getKey() + ": " + each.getValue())
                                        .reduce((one, other) -> one + "\n\n" + other))
                        .auditedOnlyIfSet());
        Stream<RecordColumn<PlaceDetails>> messages = Stream.of(
                new RecordColumn<PlaceDetails>(
                                "message_channels",
                                place -> Optional.ofNullable(place.library().get(LibraryDetail.MESSAGE_CHANNELS)))
                        .auditedOnlyIfSet(),
                new RecordColumn<PlaceDetails>(
                                "early_reminder_hours",
                                place -> Optional.ofNullable(place.library().get(LibraryDetail.EARLY_REMINDER_HOURS))
                                        .map(Integer::valueOf))
                        .auditedOnlyIfSet());
        return Stream.of(columns.stream(), details, languages, messages)
                .flatMap(Function.identity())
                .toList();
    }

    private static <R extends StateRecord> RecordColumn<R> pictureColumn(Function<R, Picture> pictureOf) {
        return new RecordColumn<R>(
                        "picture",
                        record -> Optional.of(pictureOf.apply(record).file().hash())
                                .filter(hash -> !hash.isEmpty()))
                .auditedOnlyIfSet();
    }

    private static <R extends StateRecord> RecordColumn<R> descriptionsColumn(Function<R, Picture> pictureOf) {
        return new RecordColumn<R>(
                        "descriptions",
                        record -> pictureOf.apply(record).descriptions().entrySet().stream()
                                .map(each -> each.getKey() + ": " + each.getValue())
                                .reduce((one, other) -> one + "\n" + other))
                .auditedOnlyIfSet();
    }

    private static Optional<String> ownFeaturesJson(PlaceDetails place) {
        var json = new JsonObject();
        OwnFeatures.of(place).all().forEach((feature, names) -> {
            var translations = new JsonObject();
            names.translations().forEach(translations::addProperty);
            var entry = new JsonObject();
            entry.addProperty("name", names.name());
            entry.add("names", translations);
            json.add(feature.fieldName(), entry);
        });
        return json.isEmpty() ? Optional.empty() : Optional.of(json.toString());
    }

    private static String otherNamesJson(PlaceDetails place) {
        var json = new JsonObject();
        PlaceNameField.namesInOtherLanguages(place.translatedNames()).forEach(json::addProperty);
        return json.toString();
    }

    /** Appends the columns for {@link ProfileField#APPENDED} and {@link AccountFlag#APPENDED}. */
    private static List<RecordColumn<User>> appendProfileColumns(List<RecordColumn<User>> columns) {
        Stream<RecordColumn<User>> texts = ProfileField.APPENDED.stream()
                .map(field ->
                        text(field.fieldName(), user -> user.details().profile().get(field)));
        Stream<RecordColumn<User>> flags = AccountFlag.APPENDED.stream()
                .map(flag -> flag(flag.fieldName(), user -> user.details().has(flag)));
        return Stream.concat(columns.stream(), Stream.concat(texts, flags)).toList();
    }

    private static List<RecordColumn<Seat>> appendSeatDetailColumns(List<RecordColumn<Seat>> columns) {
        Stream<RecordColumn<Seat>> quantities = Stream.of(SeatQuantity.values())
                .map(field -> number(field.fieldName(), seat -> seat.details().quantity(field)));
        Stream<RecordColumn<Seat>> texts = Stream.of(SeatText.values())
                .map(field ->
                        text(field.fieldName(), seat -> seat.details().texts().getOrDefault(field, "")));
        return Stream.concat(columns.stream(), Stream.concat(quantities, texts)).toList();
    }

    /**
     * Returns the column for a booking rule. The rules from {@code limits_for_desk_staff} on are left out of an audit
     * row unless they are set, so that existing rows still pass the verification.
     */
    private static RecordColumn<BookingRules> ruleColumn(BookingRule rule) {
        var column = new RecordColumn<BookingRules>(rule.field(), rules -> ruleValue(rules, rule));
        return rule.compareTo(BookingRule.LIMITS_FOR_DESK_STAFF) < 0 ? column : column.auditedOnlyIfSet();
    }

    private static Optional<String> formatWeekdays(BookingRules rules) {
        List<DayOfWeek> days = rules.terms().weekdays();
        return days.isEmpty()
                ? Optional.empty()
                : Optional.of(days.stream().map(DayOfWeek::name).collect(Collectors.joining(", ")));
    }

    private static Optional<?> ruleValue(BookingRules rules, BookingRule rule) {
        return switch (rule.kind()) {
            case NUMBER, TIME_OF_DAY -> rules.value(rule);
            case FLAG -> rules.value(rule).map(value -> value > 0);
            case TEXT -> Optional.ofNullable(rules.terms().texts().get(rule)).map(SqlValues::sanitize);
        };
    }

    /** Returns the party as JSON, or empty if the user is alone and needs no approval. */
    private static Optional<String> partyJson(Party party) {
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
            var presentUserIds = new JsonArray();
            party.present().forEach(member -> presentUserIds.add(member.value()));
            json.add("present", presentUserIds);
        }
        return Optional.of(json.toString());
    }

    private static SeatDetails.Position position(Seat seat) {
        return seat.details().position().orElse(SeatDetails.Position.NONE);
    }

    private static Optional<Slot> firstClosedPeriod(Seat seat) {
        return firstClosure(seat).map(SeatDetails.Closure::slot);
    }

    private static Optional<SeatDetails.Closure> firstClosure(Seat seat) {
        return seat.details().closings().stream().findFirst();
    }

    private static String branch(PlaceRecord settings) {
        return settings.scope().branch();
    }

    private static String area(PlaceRecord settings) {
        return settings.scope().area();
    }
}
