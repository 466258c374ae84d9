package dlsms.core.model.state;

import static dlsms.core.model.state.PinnedState.BEN;
import static dlsms.core.model.state.PinnedState.DAY;
import static dlsms.core.model.state.PinnedState.slot;
import static dlsms.core.model.state.PinnedState.some;
import static dlsms.core.model.state.PinnedState.time;

import dlsms.core.hours.Hours;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.AccountAccess;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.AccountHistory;
import dlsms.core.model.AccountLifecycle;
import dlsms.core.model.AccountSecurity;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Block;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawPriority;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.EndedSessions;
import dlsms.core.model.Groups;
import dlsms.core.model.Guest;
import dlsms.core.model.GuestRemoval;
import dlsms.core.model.ImportSource;
import dlsms.core.model.ImportedDates;
import dlsms.core.model.IssuedKey;
import dlsms.core.model.LocalPeriod;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Ownership;
import dlsms.core.model.Party;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Penalties;
import dlsms.core.model.PeriodUsage;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Picture;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Profile;
import dlsms.core.model.QuotaCharge;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.RevokedSessions;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatReport;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.SecondFactor;
import dlsms.core.model.StateRecord;
import dlsms.core.model.Stay;
import dlsms.core.model.TermsOfUse;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.Webhook;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.OneTimeCode;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.StaffRole;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records that set the stored fields of levels 3 and 4 which {@link PinnedState} leaves empty. The values must not
 * change: add new records for the fields of a later level.
 */
final class PinnedLevelFour {

    private static final UserId CARA = new UserId(5);
    private static final SeatId ROOM = new SeatId(6);
    private static final Scope AREA = new Scope("Main", "Rooms");

    private PinnedLevelFour() {}

    /** Returns the records, ordered so that each refers only to earlier ones and to those of {@link PinnedState}. */
    static List<StateRecord> records() {
        return List.of(
                cara(),
                administrator(),
                room(),
                reservation(),
                waiting(),
                rules(),
                hours(),
                place(),
                allocation(),
                drawEntry());
    }

    static void restoreInto(LibraryState state) {
        records().forEach(state::restore);
        state.recordOutageEnd(time(1));
        var webhook = new Webhook(
                "chat",
                "https://chat.example.org/",
                "secret",
                time(2),
                "gone",
                List.of(PersonalNotice.Kind.APPROVAL_REQUESTED),
                true,
                "token");
        state.messages().restore(List.of(webhook));
    }

    private static User cara() {
        var access = new AccountAccess(
                new Assignment(StaffRole.DESK, List.of("Main"), false),
                true,
                List.of(),
                ImportedDates.NONE,
                Block.NONE,
                Groups.NONE,
                1,
                2,
                3,
                new EndedSessions(List.of(time(1))),
                Optional.of(new TermsOfUse.Acceptance(4, time(2), "de")),
                true,
                security());
        return user(CARA, "Cara", access, history());
    }

    private static AccountSecurity security() {
        var session = new RevokedSessions.Session(time(3), time(4));
        return new AccountSecurity(
                new RevokedSessions(List.of(session), time(5), time(6), time(7), time(8)),
                true,
                true,
                List.of(new IssuedKey(IssuedKey.API, BEN, time(9), time(10))),
                Optional.of(new SecondFactor("seed", 59_000_000, 3, time(11))),
                Ownership.UNRECORDED);
    }

    private static AccountHistory history() {
        var amount = new PeriodUsage.Amount(90, 2);
        return new AccountHistory(
                List.of(
                        PeriodUsage.unattributed(DAY, amount),
                        PeriodUsage.of(
                                PeriodUsage.Bucket.withoutWeekday(AREA), QuotaPeriod.WEEK, DAY.plusWeeks(1), amount)),
                List.of(),
                List.of(),
                Optional.empty(),
                AccountLifecycle.UNKNOWN,
                List.of(new Penalties(AREA, List.of(time(12)), some(13), List.of(slot(14)), List.of(time(15)))),
                List.of(new QuotaCharge(new ReservationId(7), ROOM, slot(16), true, true, time(20))),
                new DrawPriority(1, 2, List.of(new DrawPriority.Spent(new ReservationId(8), 3, 4, true))),
                List.of(time(21)),
                List.of(new AccountHistory.MissedMeeting(new ReservationId(9), time(22))),
                List.of());
    }

    private static User administrator() {
        var assignment = new Assignment(StaffRole.ADMINISTRATOR, List.of(), true);
        return user(new UserId(6), "Dan", AccountAccess.NONE.with(assignment), AccountHistory.NONE);
    }

    private static User user(UserId id, String name, AccountAccess access, AccountHistory history) {
        var details = new AccountDetails(
                Profile.EMPTY.withPageLanguage("cy"),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.of(new OneTimeCode("code", time(23), true)),
                Optional.empty(),
                access,
                history,
                List.of(),
                List.of());
        return new User(id, "S" + id.value(), name, "hash", Role.STUDENT, time(0), details);
    }

    private static Seat room() {
        var details = new SeatDetails(
                List.of(SeatFeature.GROUP_ROOM),
                new TreeMap<>(),
                List.of(new SeatDetails.Closure(slot(50), "Paint"), new SeatDetails.Closure(slot(60), "Carpet")),
                Optional.empty(),
                false,
                new TreeMap<>(),
                List.of(),
                Optional.of(new SeatReport(SeatProblem.Kind.BROKEN, slot(1))),
                picture("ab12"));
        return new Seat(ROOM, "Main", "Rooms", false, true, false, "R1", details);
    }

    private static Picture picture(String hash) {
        return new Picture(
                new Picture.File(hash, 9_000, 640, 480), new TreeMap<>(Map.of("de", "Ein Tisch", "en", "A table")));
    }

    private static Reservation reservation() {
        var party = new Party(
                4,
                List.of(new Guest(BEN, true, 3, Optional.of(true))),
                1,
                Optional.empty(),
                Optional.empty(),
                false,
                true,
                List.of(BEN, CARA),
                true,
                Optional.of(new GuestRemoval(time(1), some(2), some(3))));
        var details = new ReservationDetails(
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.of(new ImportSource("old-17", some(4))),
                Optional.empty(),
                party,
                new Stay(some(5), some(6), some(7), true, some(8), some(9)),
                Optional.of(new ReservationId(7)),
                true,
                2,
                true,
                Optional.of(new SeatProblem(SeatProblem.Kind.OCCUPIED, time(10))),
                "Seminar",
                some(11),
                List.of(),
                "",
                false);
        return new Reservation(
                new ReservationId(10),
                CARA,
                ROOM,
                slot(12),
                Reservation.Status.CHECKED_IN,
                time(0),
                some(13),
                Optional.empty(),
                details);
    }

    private static WaitlistEntry waiting() {
        return new WaitlistEntry(
                new WaitlistId(2),
                CARA,
                Optional.empty(),
                "Main",
                some(1),
                some(2),
                time(0),
                Optional.empty(),
                Optional.empty(),
                "Rooms",
                Optional.of(new SeatRequirements(List.of("power", "window"), 3, true)));
    }

    private static BookingRules rules() {
        var terms = new RuleTerms(Map.of(), Optional.empty(), List.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY), "");
        return new BookingRules(2, AREA, Map.of(BookingRule.MINUTES_MAX, 120), terms, new TreeMap<>());
    }

    private static OpeningHours hours() {
        var changes = List.of(new ZoneOffsets.Change(Instant.EPOCH, -3_600), new ZoneOffsets.Change(time(600), 0));
        return new OpeningHours(2, AREA, Optional.of(new ZoneOffsets("There", "b", changes, time(9_000))), Hours.NONE);
    }

    private static PlaceDetails place() {
        var names = new TreeMap<>(Map.of("cy", "Ystafelloedd", "en", "Group rooms"));
        return new PlaceDetails(
                2, AREA, "", "", "", List.of(), new TreeMap<>(), Optional.empty(), names, picture("cd34"));
    }

    private static Allocation allocation() {
        AllocationTerms terms = PinnedState.terms(new AllocationTerms.Applicants(List.of(), false, new TreeMap<>()));
        return new Allocation(3, terms, slot(90), time(0), DrawProgress.NONE, List.of(), Optional.empty(), true);
    }

    private static DrawEntry drawEntry() {
        var preference = new SeatPreference(Optional.of(ROOM), AREA, List.of(), Optional.empty());
        var party = new PartyRequest(4, List.of(new Guest(BEN, false, 3, Optional.empty())), "Seminar");
        return new DrawEntry(
                2,
                new SeatCriteria(CARA, slot(2), List.of(preference), party),
                AREA,
                DAY,
                List.of(),
                DAY,
                Optional.empty(),
                Optional.of(new LocalPeriod(DAY.atTime(7, 0), DAY.atTime(15, 30))));
    }
}
