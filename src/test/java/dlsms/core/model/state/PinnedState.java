package dlsms.core.model.state;

import dlsms.core.hours.Hours;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.lot.PublicNumber;
import dlsms.core.lot.Ticket;
import dlsms.core.model.AccountAccess;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.AccountFlag;
import dlsms.core.model.AccountHistory;
import dlsms.core.model.AccountLifecycle;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Announcement;
import dlsms.core.model.Application;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cluster;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawPriority;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.DrawResult;
import dlsms.core.model.Guest;
import dlsms.core.model.LibraryDetail;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.MessageProgress;
import dlsms.core.model.NameRetention;
import dlsms.core.model.Offer;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Party;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PeriodUsage;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Picture;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlanShape;
import dlsms.core.model.Policy;
import dlsms.core.model.Profile;
import dlsms.core.model.PushSubscription;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.SeatText;
import dlsms.core.model.StateRecord;
import dlsms.core.model.Stay;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.Webhook;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.OneTimeCode;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.UserSet;
import dlsms.core.model.value.WaitlistId;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A fixed state with every kind of record, for tests that pin hashes and encodings. {@link PinnedLevelFour} sets the
 * remaining fields. The values must not change, because released versions computed the pinned results.
 */
public final class PinnedState {

    static final LocalDate DAY = LocalDate.parse("2026-03-02");
    private static final RuleTerms.Days DAYS = new RuleTerms.Days(DAY, DAY.plusDays(90));
    private static final UserId ANN = new UserId(1);
    static final UserId BEN = new UserId(2);
    private static final SeatId SEAT = new SeatId(1);
    private static final Scope AREA = new Scope("Main", "Silent", "");

    private PinnedState() {}

    static LibraryState atLevelSix() {
        var state = new LibraryState(Policy.DEFAULT);
        state.restore(Level.SIX);
        state.restore(new Cluster("pinned", new byte[] {1, 2, 3}));
        state.restore(new Retention(30, 2, new NameRetention(20, time(-1), false)));
        records().forEach(state::restore);
        levelThreeRecords().forEach(state::restore);
        MessageQueue messages = state.messages();
        messages.restore(new MessageProgress(new NoticeId(7, 2), time(1), 3, 4));
        messages.restore(message());
        messages.restore(List.of(new Webhook("sms", "https://sms.example.org/", "secret", time(2), "gone")));
        messages.restore(
                new Announcement(1, 5, 6, time(3), "Paint", UserSet.of(new byte[] {6}), UserSet.of(new byte[] {2})));
        PinnedLevelFour.restoreInto(state);
        PinnedLevelFive.records().forEach(state::restore);
        PinnedLevelSix.records().forEach(state::restore);
        return state;
    }

    /** Returns the records of all levels, in the order of the lines in the pinned files. */
    public static List<StateRecord> allRecords() {
        return Stream.of(
                        records(),
                        levelThreeRecords(),
                        PinnedLevelFour.records(),
                        PinnedLevelFive.records(),
                        PinnedLevelSix.records(),
                        PinnedLevelSeven.records())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the first records, ordered so that each refers only to earlier ones. */
    public static List<StateRecord> records() {
        var ben = new User(BEN, "S2", "Ben", "hash", Role.STAFF, time(0), AccountDetails.NEW);
        Stream<StateRecord> others = Stream.of(ann(), ben, seat(), reservation(), waiting(), rules(), hours(), place());
        return Stream.of(others, fullLoanRecords().stream(), bareLoanRecords())
                .<StateRecord>flatMap(records -> records)
                .toList();
    }

    /** Returns the records of the kinds that level 3 added. */
    public static List<StateRecord> levelThreeRecords() {
        var preference = new SeatPreference(Optional.of(SEAT), AREA, List.of("power"), Optional.of(SEAT));
        var wish = new SeatCriteria(
                ANN, slot(70), List.of(preference), new PartyRequest(3, List.of(Guest.invited(BEN, true))));
        return List.of(
                new DrawEntry(
                        1,
                        wish,
                        AREA,
                        DAY,
                        List.of(DayOfWeek.MONDAY),
                        DAYS.last(),
                        Optional.of(new ReservationId(1)),
                        Optional.empty()),
                new DrawResult(1, "Main", DAY, List.of(3, 2), 1),
                new CustomTexts(1, "cy", new TreeMap<>(Map.of("language:name", "Cymraeg"))));
    }

    private static User ann() {
        var amount = new PeriodUsage.Amount(90, 2);
        var history = new AccountHistory(
                Stream.of(QuotaPeriod.WEEK, QuotaPeriod.MONTH, QuotaPeriod.TERM)
                        .map(period -> new PeriodUsage(
                                period,
                                DAY,
                                amount,
                                new TreeMap<>(Map.of(PeriodUsage.Bucket.withoutWeekday(AREA), amount))))
                        .toList(),
                List.of(slot(1)),
                List.of(time(2)),
                Optional.of(new Passage("Main", time(3), 4, true)),
                new AccountLifecycle(some(5), some(6), true),
                List.of(),
                List.of(),
                DrawPriority.NONE,
                List.of(),
                List.of(),
                List.of());
        var standing = new AccountDetails(
                new Profile(List.of("PhD", "c1", "ann@uni.example", "de", "offers:mail"), some(7)),
                List.of(AccountFlag.BLOCKED),
                List.of(time(8)),
                some(9),
                Optional.of(new OneTimeCode("code", time(10), false)),
                some(11),
                AccountAccess.NONE.with(Assignment.managerOf(List.of("Main"))),
                history,
                List.of(new ExternalIdentity("issuer", "subject")),
                List.of(new PushSubscription(
                        "https://push.example.org/1", new PushSubscription.Keys("public", "auth"), time(12))));
        return new User(ANN, "S1", "Änn 安", "hash", Role.OPERATOR, time(0), standing);
    }

    private static Seat seat() {
        var details = new SeatDetails(
                List.of(SeatFeature.WINDOW, SeatFeature.GROUP_ROOM),
                new TreeMap<>(Map.of(SeatQuantity.PEOPLE, 6)),
                List.of(new SeatDetails.Closure(slot(50), "Paint")),
                Optional.of(new SeatDetails.Position(10, 20)),
                true,
                new TreeMap<>(Map.of(SeatText.NOTE, "Draughty")),
                List.of(slot(60)),
                Optional.empty(),
                Picture.NONE);
        return new Seat(SEAT, "Main", "Silent", true, false, true, "A1", details);
    }

    private static Reservation reservation() {
        List<Guest> guests = List.of(
                new Guest(BEN, true, 0, Optional.of(true)),
                new Guest(new UserId(3), false, 0, Optional.of(false)),
                new Guest(new UserId(4), false, 0, Optional.empty()));
        var details = new ReservationDetails(
                Optional.of(new ReservationDetails.Origin(new ReservationId(2), time(1))),
                Optional.of(Proof.GATE),
                true,
                Optional.empty(),
                Optional.of(new ReservationDetails.EmptyReport(time(2), true)),
                new Party(4, guests, 2, some(3), some(4), true),
                Stay.SINGLE_RESERVATION,
                Optional.empty(),
                false,
                0,
                false,
                Optional.empty(),
                "",
                Optional.empty(),
                List.of(),
                "",
                false);
        return new Reservation(
                new ReservationId(3),
                ANN,
                SEAT,
                slot(5),
                Reservation.Status.CHECKED_IN,
                time(0),
                some(5),
                some(6),
                details);
    }

    private static WaitlistEntry waiting() {
        var offer = new Offer(SEAT, slot(20), time(5), Offer.Kind.HELD);
        return new WaitlistEntry(
                new WaitlistId(1),
                BEN,
                Optional.of(SEAT),
                "Main",
                some(1),
                some(2),
                time(3),
                some(4),
                Optional.of(offer),
                "Silent");
    }

    private static BookingRules rules() {
        return new BookingRules(
                1,
                new Scope("Main", "Silent", "PhD"),
                Map.of(BookingRule.AWAY_MINUTES, 20, BookingRule.MINUTES_MIN, 15),
                new RuleTerms(Map.of(BookingRule.PRESENCE, "code"), Optional.of(DAYS), "Exams"),
                new TreeMap<>(Map.of(BookingRule.AWAY_MINUTES, time(1), BookingRule.PRESENCE, time(2))));
    }

    private static OpeningHours hours() {
        var zone = new ZoneOffsets("Here", "a", List.of(new ZoneOffsets.Change(Instant.EPOCH, 3_600)), time(9_000));
        List<OpenSpan> open = List.of(new OpenSpan(480, 1_200));
        var hours = new Hours(
                new TreeMap<>(Map.of(DayOfWeek.MONDAY, open)),
                new TreeMap<>(Map.of(DAY, new SpecialDay(open, "Fair"))));
        return new OpeningHours(1, new Scope("Main", "", ""), Optional.of(zone), hours);
    }

    private static PlaceDetails place() {
        return new PlaceDetails(
                1,
                AREA,
                "Reading room",
                "2",
                "desk",
                List.of(
                        new PlanShape(PlanShape.Kind.WALL, 1, 2, 3, 4, ""),
                        new PlanShape(PlanShape.Kind.LABEL, 5, 6, 7, 8, "Exit")),
                new TreeMap<>(Map.of(LibraryDetail.COLOUR, "#003366", LibraryDetail.UNUSED_MONTHS, "12")),
                Optional.of(new PlaceDetails.ScreenOutage(time(1), some(2))),
                new TreeMap<>(Map.of("de", "Lesesaal", "zh", "阅览室")),
                Picture.NONE);
    }

    private static QueuedMessage message() {
        var notice = new PersonalNotice(
                new NoticeId(7, 1),
                ANN,
                PersonalNotice.Kind.RESERVED,
                time(1),
                Optional.of(reservation()),
                Optional.of(SEAT),
                some(2),
                some(3),
                "Paint",
                Optional.of(slot(4)),
                Optional.empty());
        return new QueuedMessage("7-1-mail", MessageChannel.MAIL, "", notice, 1, time(5), time(6), "busy");
    }

    /** Returns loan records in which every list and optional field is filled. */
    static List<LoanRecord> fullLoanRecords() {
        var draw = new DrawProgress(
                Optional.of(new DrawProgress.Freeze(time(1), "ab12", 2)),
                List.of(new DrawProgress.Entry(ANN, "1-2-3-4-5", time(2)), new DrawProgress.Entry(BEN, "6", time(3))),
                1,
                Optional.of(new DrawProgress.Drawn("1-2-3-4-6", time(4))),
                3);
        var change = new Allocation.PlaceChange(Allocation.PlaceChange.Kind.TAKEN_OUT, 2, 1, time(5), "Rust, [a lot]");
        var applicants = new AllocationTerms.Applicants(
                List.of("PhD", "Staff"), true, new TreeMap<>(Map.of("Staff", 2, "PhD", 3)));
        var cancelled = Optional.of(new Allocation.Cancellation(time(6), "Flood"));
        var key = new LoanKey(LoanKey.State.OUT, "K1", true, time(7), List.of(time(8), time(9)));
        return List.of(
                new LoanPlace(1, "Main", "Silent", "A1", LoanPlace.Kind.SEAT, Optional.of(SEAT), true),
                new Allocation(1, terms(applicants), slot(70), time(0), draw, List.of(change), cancelled, false),
                new Loan(1, 1, ANN, 1, new Loan.Term(DAYS, slot(70), 30, true, some(71)), key, true),
                new Application(
                        1,
                        1,
                        ANN,
                        new Ticket("3F9A-12BC-77D0", 3, List.of(2, 1), true),
                        Application.Status.LEFT,
                        new Application.Award(1, some(10), 1, true),
                        List.of(1, 2),
                        Optional.of(new Application.Leaving(Application.Why.REMOVED, 2, time(11), "Twice"))));
    }

    private static Stream<LoanRecord> bareLoanRecords() {
        AllocationTerms terms = terms(new AllocationTerms.Applicants(List.of(), false, new TreeMap<>()));
        var term = new Loan.Term(DAYS, slot(80), 0, false, Optional.empty());
        return Stream.of(
                new LoanPlace(2, "Main", "Basement", "L1", LoanPlace.Kind.LOCKER, Optional.empty(), false),
                new Allocation(2, terms, slot(80), time(0), DrawProgress.NONE, List.of(), Optional.empty(), false),
                new Loan(2, 2, LoanRecord.ANONYMOUS_USER, 0, term, LoanKey.NONE, false),
                new Application(
                        2,
                        2,
                        BEN,
                        new Ticket("0000-0000-0001", 1, List.of(), false),
                        Application.Status.APPLIED,
                        Application.Award.NONE,
                        List.of(),
                        Optional.empty()));
    }

    static AllocationTerms terms(AllocationTerms.Applicants applicants) {
        return new AllocationTerms(
                "Summer",
                "Keys are\nat the desk.",
                "Main",
                List.of(1, 2),
                DAYS,
                time(12),
                applicants,
                new PublicNumber("Lotto", "https://lotto.example.org/", time(13), 5),
                new PublicNumber("Round 7", "https://beacon.example.org/7", time(14), 0),
                72,
                30);
    }

    /** Returns a test instant. Odd hours get a microsecond part, which makes their text form longer. */
    static Instant time(int hour) {
        return Instant.parse("2026-03-02T08:00:00Z")
                .plusSeconds(3_600L * hour)
                .plusNanos(hour % 2 == 0 ? 0 : 123_456_000);
    }

    static Optional<Instant> some(int hour) {
        return Optional.of(time(hour));
    }

    static Slot slot(int hour) {
        return new Slot(time(hour), time(hour + 3));
    }
}
