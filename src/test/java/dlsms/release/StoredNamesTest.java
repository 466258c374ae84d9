package dlsms.release;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountFlag;
import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.BlockCause;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryDetail;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.MessagePreferences;
import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.Ownership;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PlaceNameField;
import dlsms.core.model.PlanShape;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.ProfileField;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.SeatText;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.StaffRole;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.Member;
import dlsms.feature.seats.SeatTimes;
import dlsms.feature.seats.Seats;
import dlsms.integration.auth.DeviceKeys;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The constants of these enums reach the log, the disk, hashes, the audit log, Redis or signed keys. The enums may be
 * renamed or moved, but their released constants keep their names and their order.
 */
class StoredNamesTest {

    private static final Path PINNED = Path.of("src/test/resources/pinned/enums.txt");

    /**
     * Enums that are stored by name. Their order affects encoded maps and hashes, but a new constant may go anywhere.
     */
    private static final Map<String, Class<? extends Enum<?>>> BY_NAME = Map.ofEntries(
            entry("account-flag", AccountFlag.class),
            entry("application-status", Application.Status.class),
            entry("application-leaving", Application.Why.class),
            entry("block-cause", BlockCause.class),
            entry("booking-rule", BookingRule.class),
            entry("cause", Cause.class),
            entry("device-kind", DeviceKeys.Kind.class),
            entry("figure", Figure.class),
            entry("key-state", LoanKey.State.class),
            entry("library-detail", LibraryDetail.class),
            entry("limit-period", QuotaPeriod.class),
            entry("loan-place-kind", LoanPlace.Kind.class),
            entry("loan-step", LoanUpdate.Step.class),
            entry("local-name", PlaceNameField.class),
            entry("member-role", Member.Role.class),
            entry("message-channel", MessageChannel.class),
            entry("message-group", MessagePreferences.Group.class),
            entry("notice-kind", PersonalNotice.Kind.class),
            entry("ownership", Ownership.class),
            entry("place-change", Allocation.PlaceChange.Kind.class),
            entry("presence", PresenceRequirement.class),
            entry("profile-field", ProfileField.class),
            entry("refusal", Refusal.class),
            entry("reservation-status", Reservation.Status.class),
            entry("role", Role.class),
            entry("seat-problem", SeatProblem.Kind.class),
            entry("seat-quantity", SeatQuantity.class),
            entry("seat-text", SeatText.class),
            entry("shape-kind", PlanShape.Kind.class),
            entry("staff-role", StaffRole.class),
            entry("when-reserved", LibraryCommand.WhenReserved.class));

    /** Enums that are stored by ordinal, so a new constant must go at the end. */
    private static final Map<String, Class<? extends Enum<?>>> BY_ORDINAL = Map.of(
            "cached-seat-status", Seats.Status.class,
            "cached-taken-reason", SeatTimes.Reason.class,
            "level", Level.class,
            "log-entry-kind", LogEntry.Kind.class,
            "proof", Proof.class);

    @Test
    void releasedConstantsKeepTheirNamesAndOrder() throws IOException {
        Map<String, String[]> pinned = pinned();
        assertThat(SeatFeature.BUILT_IN).map(SeatFeature::storedName).startsWith(pinned.remove("seat-feature"));
        assertThat(pinned).hasSize(BY_NAME.size() + BY_ORDINAL.size());
        BY_NAME.forEach((key, type) -> assertThat(names(type)).as(key).containsSubsequence(pinned.get(key)));
        BY_ORDINAL.forEach((key, type) -> assertThat(names(type)).as(key).startsWith(pinned.get(key)));
    }

    @Test
    void allEnumsInCommandsEventsAndOutcomesArePinned() {
        var reached = new HashSet<Class<?>>();
        Stream.of(LibraryCommand.class, LibraryEvent.class, Outcome.class).forEach(type -> reach(type, reached));
        reached.removeIf(type -> !type.isEnum() || !type.getPackageName().startsWith("dlsms."));
        assertThat(reached).contains(LoanKey.State.class, Refusal.class);
        reached.removeAll(BY_NAME.values());
        reached.removeAll(BY_ORDINAL.values());
        reached.removeAll(List.of(WaitlistEntry.Kind.class, Offer.Kind.class)); // stored as flags
        assertThat(reached).isEmpty();
    }

    private static void reach(Type type, Set<Class<?>> reached) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> reach(argument, reached));
        } else if (type instanceof Class<?> plain && reached.add(plain)) {
            if (plain.isRecord()) {
                Stream.of(plain.getRecordComponents()).forEach(field -> reach(field.getGenericType(), reached));
            } else if (plain.isSealed() && !plain.isEnum()) {
                Stream.of(plain.getPermittedSubclasses()).forEach(permitted -> reach(permitted, reached));
            }
        }
    }

    private static List<String> names(Class<? extends Enum<?>> type) {
        return Stream.of(type.getEnumConstants()).map(Enum::name).toList();
    }

    private static Map<String, String[]> pinned() throws IOException {
        var pinned = new TreeMap<String, String[]>();
        Files.readAllLines(PINNED).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", 2))
                .forEach(parts -> pinned.put(parts[0], parts[1].split(" ")));
        return pinned;
    }
}
