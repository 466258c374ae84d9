package dlsms.feature.privacy;

import dlsms.core.model.Announcement;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Permission;
import dlsms.core.model.value.UserId;
import dlsms.feature.loans.Allocations;
import dlsms.feature.loans.ApplicationView;
import dlsms.feature.loans.Loans;
import dlsms.feature.notices.NoticeList;
import dlsms.feature.reservations.DailyDraws;
import dlsms.feature.reservations.Reservations;
import dlsms.feature.reservations.Waitlist;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.PastReservations;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Collects the data that the nodes store about one person. Thread-safe. */
public final class PersonalDataCollector {

    /**
     * The maximum number of reservations returned for one person. The same limit applies separately to the person's
     * invitations.
     */
    public static final int RESERVATIONS_MAX = 5_000;

    /**
     * The maximum number of records to scan when users request their own data. Finding past invitations requires a
     * scan, because past reservations are not indexed by guest.
     */
    private static final int USER_SCAN_MAX = 200_000;

    /** The higher scan limit for staff, who ask rarely and must be able to give a complete answer. */
    private static final int STAFF_SCAN_MAX = 2_000_000;

    private static final Comparator<Reservation> NEWEST_FIRST =
            Comparator.comparing(Reservation::id).reversed();

    private final Gateway gateway;
    private final NoticeList notices;

    public PersonalDataCollector(Gateway gateway, NoticeList notices) {
        this.gateway = gateway;
        this.notices = notices;
    }

    /**
     * A list of reservations, newest first.
     *
     * @param isComplete false if older reservations may be missing
     */
    public record ReservationListing(List<Reservations.Detail> details, boolean isComplete) {}

    /**
     * The records about one person. The {@code user} record still contains its secrets.
     *
     * @param describedSeats the seats whose open report has a description by this person
     */
    public record PersonalRecords(
            User user,
            ReservationListing reservations,
            ReservationListing invitations,
            List<Waitlist.EntryView> waitlist,
            List<DailyDraws.EntryView> drawEntries,
            List<PersonalNotice> notices,
            List<QueuedMessage> messages,
            List<Announcement> announcements,
            LoanRecords lending,
            List<Seat> describedSeats,
            RetentionPeriods retention) {}

    /**
     * A person's loans and applications, newest first.
     *
     * @param isComplete false if an application was omitted because only the applicant may see it before the draw
     */
    public record LoanRecords(List<Loans.LoanView> loans, List<ApplicationView> applications, boolean isComplete) {}

    /**
     * The data that is read from memory.
     *
     * @param timetable all seats with everybody's reservations
     */
    private record InMemoryData(Reservations.LiveReservations ownReservations, Timetable timetable) {}

    /** The reservations from memory and disk, before their seats and people are looked up. */
    private record ScanResult(List<Reservation> ownReservations, List<Reservation> invitations, boolean isComplete) {}

    /** Returns the maximum number of records to scan for this caller. */
    public static int scanLimitFor(Call call) {
        return call.actor().rights().has(Permission.ADMINISTER) ? STAFF_SCAN_MAX : USER_SCAN_MAX;
    }

    public PersonalRecords collect(Call call, UserId user) {
        Inputs.check(Inputs.checkMayQueryUser(call, user));
        InMemoryData live = gateway.read(call, state -> readInMemory(state, user))
                .orElseThrow(() -> new FailureException(Refusal.ACCOUNT_UNKNOWN));
        ScanResult scan = Blocking.compute(() -> scanReservations(user, live, scanLimitFor(call)));
        Call localCall = call.withLocalRead();
        List<PersonalNotice> receivedNotices = notices.list(localCall, user, NoticeList.CACHED_NOTICES_MAX);
        return gateway.read(localCall, state -> {
            User account = state.user(user).orElseThrow(() -> new FailureException(Refusal.ACCOUNT_UNKNOWN));
            return toRecords(state, account, scan, receivedNotices, loanRecords(state, call, user));
        });
    }

    private static Optional<InMemoryData> readInMemory(LibraryState state, UserId user) {
        return state.user(user)
                .map(any -> new InMemoryData(Reservations.LiveReservations.of(state, user), state.timetable()));
    }

    private ScanResult scanReservations(UserId user, InMemoryData live, int scanMax) {
        List<Reservation> ownReservations =
                live.ownReservations().mergeWith(gateway.machine().readPastReservationsOf(user, RESERVATIONS_MAX + 1));
        var invitations = new TreeMap<Integer, Reservation>();
        Consumer<Reservation> addIfInvited =
                each -> each.party().findGuest(user).ifPresent(guest -> invitations.putIfAbsent(each.number(), each));
        // Scan all seats, because the guest index omits completed reservations that are still in memory.
        live.timetable()
                .seats()
                .forEach(seat -> seat.reservationsEndingAfter(Instant.EPOCH, Integer.MAX_VALUE)
                        .forEach(addIfInvited));
        var scannedCount = new AtomicInteger();
        PastReservations.scan(gateway.machine(), live.ownReservations().lastReservationId(), scanMax, past -> {
            scannedCount.addAndGet(past.size());
            past.forEach(addIfInvited);
            return false;
        });
        return new ScanResult(ownReservations, List.copyOf(invitations.values()), scannedCount.get() < scanMax);
    }

    private PersonalRecords toRecords(
            LibraryState state, User user, ScanResult scan, List<PersonalNotice> receivedNotices, LoanRecords lending) {
        return new PersonalRecords(
                user,
                toListing(state, scan.ownReservations(), true),
                toListing(state, scan.invitations(), scan.isComplete()),
                state.waitlistOf(user.id()).stream()
                        .map(entry -> Waitlist.EntryView.of(state, entry, gateway.now()))
                        .toList(),
                state.draws().entriesOf(user.id()).stream()
                        .map(entry -> DailyDraws.EntryView.of(state, entry))
                        .toList(),
                receivedNotices,
                state.messages().all().stream()
                        .filter(message -> message.notice().user().equals(user.id()))
                        .toList(),
                state.messages().announcements().stream()
                        .filter(announcement -> announcement.people().contains(user.id()))
                        .toList(),
                lending,
                state.seatIndex().reportedSeats().stream()
                        .filter(seat -> seat.details().report().orElseThrow().isWrittenBy(user.id()))
                        .toList(),
                RetentionPeriods.of(state));
    }

    private LoanRecords loanRecords(LibraryState state, Call call, UserId user) {
        Instant now = gateway.now();
        List<ApplicationView> visible = Allocations.visibleApplications(state, call.actor(), user)
                .map(each -> ApplicationView.of(state, each, now))
                .toList();
        return new LoanRecords(
                state.loans()
                        .loansOf(user)
                        .map(loan -> Loans.LoanView.of(state, loan, now))
                        .toList()
                        .reversed(),
                visible.reversed(),
                visible.size() == state.loans().applicationsOf(user).count());
    }

    private static ReservationListing toListing(LibraryState state, List<Reservation> all, boolean isScanComplete) {
        return new ReservationListing(
                all.stream()
                        .sorted(NEWEST_FIRST)
                        .limit(RESERVATIONS_MAX)
                        .map(each -> Reservations.detail(state, each))
                        .toList(),
                isScanComplete && all.size() <= RESERVATIONS_MAX);
    }
}
