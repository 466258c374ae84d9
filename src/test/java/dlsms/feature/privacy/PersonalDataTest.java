package dlsms.feature.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.AccountFlag;
import dlsms.core.model.Announcement;
import dlsms.core.model.Application;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.LocalPeriod;
import dlsms.core.model.NextStep;
import dlsms.core.model.Offer;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.ProfileField;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatReport;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.UserSet;
import dlsms.core.model.value.WaitlistId;
import dlsms.feature.audit.AuditLog;
import dlsms.feature.loans.ApplicationView;
import dlsms.feature.loans.Loans;
import dlsms.feature.reservations.DailyDraws;
import dlsms.feature.reservations.OfferEffects;
import dlsms.feature.reservations.Reservations;
import dlsms.feature.reservations.Waitlist;
import dlsms.integration.projection.PersonalAuditRow;
import dlsms.wire.v1.PersonalData;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that the "My data" export is complete. The test exports records with every field set, and compares the result
 * with personal-fields.txt. A new field, record kind or table fails the test until that list says where it is exported,
 * or why it is not.
 */
class PersonalDataTest {

    private static final Path LIST = Path.of("src/test/resources/personal-fields.txt");
    private static final Path MIGRATIONS = Path.of("src/main/resources/dlsms/projection");
    private static final Instant NOW = Instant.parse("2026-11-02T08:00:00Z");
    private static final UserId USER = new UserId(1);

    /** Sample values for types whose inner fields need no separate entry in the list. */
    private static final Map<Type, Object> VALUES = Map.ofEntries(
            Map.entry(int.class, 1),
            Map.entry(Integer.class, 1),
            Map.entry(long.class, 1L),
            Map.entry(boolean.class, true),
            Map.entry(Boolean.class, true),
            Map.entry(Instant.class, NOW),
            Map.entry(OffsetDateTime.class, NOW.atOffset(ZoneOffset.UTC)),
            Map.entry(LocalDate.class, LocalDate.of(2026, 11, 2)),
            Map.entry(Slot.class, new Slot(NOW, NOW.plusSeconds(60))),
            Map.entry(Scope.class, new Scope("Main", "Hall")),
            Map.entry(LocalPeriod.class, LocalPeriod.of(new Slot(NOW, NOW.plusSeconds(120)), ZoneOffsets.UTC)),
            Map.entry(UserId.class, USER),
            Map.entry(UserSet.class, UserSet.of(new byte[] {1 << 1})),
            Map.entry(SeatId.class, new SeatId(1)),
            Map.entry(ReservationId.class, new ReservationId(1)),
            Map.entry(SeatFeature.class, SeatFeature.QUIET),
            Map.entry(WaitlistId.class, new WaitlistId(1)),
            Map.entry(NoticeId.class, new NoticeId(1, 0)));

    /** Explicit values for fields where an arbitrary value would not appear in the export. */
    private static final Map<String, Object> CHOSEN = Map.of(
            "Profile.texts",
            Stream.of(ProfileField.values()).map(ProfileField::name).toList(),
            "AccountDetails.flags",
            List.of(AccountFlag.values()),
            "PersonalNotice.kind",
            PersonalNotice.Kind.CANCELLED,
            "WaitlistEntry.mark",
            Optional.empty(),
            "Offer.kind",
            Offer.Kind.HELD,
            "EmptyReport.isOpen",
            false,
            "LoanUpdate.step",
            LoanUpdate.Step.PLACE_LOST,
            "LoanKey.state",
            LoanKey.State.OUT);

    private final Set<String> fields = new TreeSet<>();
    private final SortedMap<String, String> listed = new TreeMap<>();
    private PersonalData data;

    @BeforeEach
    void read() throws Exception {
        Files.readAllLines(LIST).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" +", 2))
                .forEach(parts -> listed.put(parts[0], parts[1]));
        User user = full(User.class);
        var seat = new Seat(new SeatId(1), "Main", "Hall", true, true, false, "H1", SeatDetails.DEFAULT);
        var step = NextStep.of(NextStep.Kind.RETURN, Optional.of(NOW), NextStep.Consequence.RELEASED);
        var own = new PersonalDataCollector.ReservationListing(
                List.of(new Reservations.Detail(full(Reservation.class), seat, user, List.of(user), List.of(), step)),
                true);
        var found = new PersonalDataCollector.PersonalRecords(
                user,
                own,
                own,
                List.of(new Waitlist.EntryView(
                        full(WaitlistEntry.class), user, 1, Optional.empty(), OfferEffects.NONE, "UTC")),
                List.of(new DailyDraws.EntryView(
                        full(DrawEntry.class),
                        NOW,
                        List.of("S2"),
                        Optional.of(new Slot(NOW, NOW.plusSeconds(120))),
                        true)),
                List.of(full(PersonalNotice.class)),
                List.of(full(QueuedMessage.class)),
                List.of(full(Announcement.class)),
                lending(user),
                List.of(seat.with(Optional.of(full(SeatReport.class)))),
                new RetentionPeriods(0, 0, 0));
        var row = new PersonalAuditRow(NOW, "Cancelled", PersonalAuditRow.ActorKind.LIBRARY, "text", "reason");
        var audit = new AuditLog.PersonalRows(true, new PersonalAuditRow.Rows(List.of(row), true));
        data = PersonalDataProtos.of(new PersonalDataExports.Export(found, audit), NOW);
    }

    private PersonalDataCollector.LoanRecords lending(User user) throws ReflectiveOperationException {
        var place = new LoanPlace(1, "Main", "Hall", "L1", LoanPlace.Kind.LOCKER, Optional.empty(), false);
        var application = new ApplicationView(
                full(Application.class),
                Application.Status.OFFERED,
                List.of(place),
                Optional.of(place),
                new ApplicationView.Rank(1, 0),
                Optional.of(user),
                Optional.empty());
        return new PersonalDataCollector.LoanRecords(
                List.of(new Loans.LoanView(full(Loan.class), place, Optional.of(user), NOW, false, false)),
                List.of(application),
                true);
    }

    @Test
    void personalFieldListCoversAllStoredData() throws Exception {
        Set<String> stored = new TreeSet<>(fields);
        stored.addAll(kinds(StateRecord.class).toList());
        for (String name : List.of(
                "core.model.ProfileField",
                "core.model.AccountFlag",
                "core.storage.ColumnFamily",
                "core.storage.MetaKey")) {
            Class<?> type = Class.forName("dlsms." + name);
            Stream.of(type.getDeclaredFields())
                    .filter(field -> field.isEnumConstant() || field.getType() == byte[].class)
                    .forEach(field -> stored.add(type.getSimpleName() + "." + field.getName()));
        }
        stored.addAll(tables());
        assertThat(stored)
                .as("add it to the file and to %s", LIST)
                .containsExactlyInAnyOrderElementsOf(listed.keySet());
    }

    @Test
    void exportContainsEveryListedField() {
        listed.forEach((name, place) -> {
            if (place.contains(":")) {
                assertThat(place).as(name).matches("(secret|not): [A-Z].{10,}\\.");
            } else {
                assertThat(has(data, place)).as("%s at %s", name, place).isTrue();
            }
        });
    }

    @Test
    void exportContainsNoSecrets() {
        assertThat(data.toString()).contains(text("User.name"));
        listed.forEach((name, place) -> {
            if (place.startsWith("secret:")) {
                assertThat(data.toString()).doesNotContain(text(name));
            }
        });
    }

    private static Stream<String> kinds(Class<?> sealed) {
        return Stream.of(sealed.getPermittedSubclasses())
                .flatMap(kind ->
                        kind.isSealed() ? kinds(kind) : Stream.of(sealed.getSimpleName() + "." + kind.getSimpleName()));
    }

    private static List<String> tables() throws IOException {
        var create = Pattern.compile("(?i)CREATE TABLE (?:\\w+\\.)?(\\w+)");
        List<String> tables = new ArrayList<>();
        try (Stream<Path> scripts = Files.list(MIGRATIONS)) {
            for (Path script : scripts.toList()) {
                create.matcher(Files.readString(script))
                        .results()
                        .forEach(each -> tables.add("table." + each.group(1)));
            }
        }
        return tables;
    }

    /** Returns whether the field at the path is set, in any element of the lists along the path. */
    private static boolean has(Message message, String path) {
        String[] parts = path.split("\\.", 2);
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(parts[0]);
        Object value = field == null ? null : message.getAllFields().get(field);
        if (value == null || parts.length == 1) {
            return value != null;
        }
        return (value instanceof List<?> list ? list : List.of(value))
                .stream().anyMatch(each -> has((Message) each, parts[1]));
    }

    private <R> R full(Class<R> record) throws ReflectiveOperationException {
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : record.getRecordComponents()) {
            String name = record.getSimpleName() + "." + component.getName();
            fields.add(name);
            values.add(CHOSEN.containsKey(name) ? CHOSEN.get(name) : value(component.getGenericType(), name));
        }
        Class<?>[] types = Stream.of(record.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        return record.getDeclaredConstructor(types).newInstance(values.toArray());
    }

    private Object value(Type type, String name) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            Type[] parts = generic.getActualTypeArguments();
            Object first = value(parts[0], name);
            if (parts.length == 2) {
                return new TreeMap<>(Map.of(first, value(parts[1], name)));
            }
            return generic.getRawType() == Optional.class ? Optional.of(first) : List.of(first);
        }
        if (VALUES.containsKey(type)) {
            return VALUES.get(type);
        }
        Class<?> plain = (Class<?>) type;
        return plain == String.class ? text(name) : plain.isEnum() ? plain.getEnumConstants()[0] : full(plain);
    }

    /** Returns a text that is unique to the field and is also a valid push endpoint. */
    private static String text(String field) {
        return "https://push.example/" + field;
    }
}
