package dlsms.feature.privacy;

import dlsms.core.model.Announcement;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.UserId;
import dlsms.feature.loans.Allocations;
import dlsms.feature.loans.ApplicationView;
import dlsms.feature.loans.Loans;
import dlsms.feature.notices.NoticeList;
import dlsms.feature.reservations.DailyDraws;
import dlsms.feature.reservations.Reservations;
import dlsms.feature.reservations.Reservations.LiveReservations;
import dlsms.feature.reservations.Waitlist;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Collects the data that the nodes store about one person. Thread-safe. */
public final class PersonalDataCollector {

    /**
     * The maximum number of reservations returned for one person. The same limit applies separately to the person's
     * invitations.
     */
    public static final int RESERVATIONS_MAX = 5_000;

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

    /** A person's own reservations and their invitations, before the seats and people are looked up. */
    private record Found<T>(T own, T invitations) {}

    public PersonalRecords collect(Call call, UserId user) {
        Inputs.check(Inputs.checkMayQueryUser(call, user));
        Found<LiveReservations> live = gateway.read(call, state -> readLive(state, user));
        Found<List<Reservation>> all = Blocking.compute(() -> addPast(user, live));
        Call localCall = call.withLocalRead();
        List<PersonalNotice> receivedNotices = notices.list(localCall, user, NoticeList.CACHED_NOTICES_MAX);
        return gateway.read(
                localCall,
                state -> toRecords(
                        state, requireAccount(state, user), all, receivedNotices, loanRecords(state, call, user)));
    }

    private static User requireAccount(LibraryState state, UserId user) {
        return state.user(user).orElseThrow(() -> new FailureException(Refusal.ACCOUNT_UNKNOWN));
    }

    private static Found<LiveReservations> readLive(LibraryState state, UserId user) {
        requireAccount(state, user);
        var own = LiveReservations.of(state, user);
        List<Reservation> invitations = Stream.concat(
                        state.parties().invitationsOf(user).stream(),
                        state.parties().completedMeetingsOf(user))
                .toList();
        return new Found<>(own, new LiveReservations(invitations, own.lastReservationId()));
    }

    private Found<List<Reservation>> addPast(UserId user, Found<LiveReservations> live) {
        List<Reservation> own = gateway.machine().readPastReservationsOf(user, RESERVATIONS_MAX + 1);
        List<Reservation> invitations =
                gateway.machine().history().invitationsOf(user, live.own().lastReservationId(), RESERVATIONS_MAX + 1);
        return new Found<>(live.own().mergeWith(own), live.invitations().mergeWith(invitations));
    }

    private PersonalRecords toRecords(
            LibraryState state,
            User user,
            Found<List<Reservation>> all,
            List<PersonalNotice> receivedNotices,
            LoanRecords lending) {
        return new PersonalRecords(
                user,
                toListing(state, all.own()),
                toListing(state, all.invitations()),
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

    private static ReservationListing toListing(LibraryState state, List<Reservation> all) {
        return new ReservationListing(
                all.stream()
                        .sorted(NEWEST_FIRST)
                        .limit(RESERVATIONS_MAX)
                        .map(each -> Reservations.detail(state, each))
                        .toList(),
                all.size() <= RESERVATIONS_MAX);
    }
}
