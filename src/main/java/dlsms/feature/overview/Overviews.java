package dlsms.feature.overview;

import dlsms.core.model.Actor;
import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.BookingRules;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PublicNotice;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.LoanBook;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.LibraryRules;
import dlsms.feature.notices.NoticeList;
import dlsms.feature.reservations.AgendaSortKey;
import dlsms.feature.reservations.DailyDraws;
import dlsms.feature.reservations.Reservations;
import dlsms.feature.reservations.Rooms;
import dlsms.feature.reservations.Waitlist;
import dlsms.feature.settings.BookingSettings;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Collects the data for a student's start page from one consistent read of the state. Thread-safe.
 *
 * <p>If the overview's last day is not released yet, the page's calendar shows the rest of the month like that day,
 * until one of those days is tapped. This saves a request in the rush.
 */
public final class Overviews {

    /** The maximum number of days in one answer of {@link #listDays}. */
    private static final int LISTED_DAYS_MAX = 62;

    /** How far from today a list of days may begin. No day further ahead than 366 days can be reserved yet. */
    private static final int FROM_DATE_DISTANCE_DAYS_MAX = 800;

    private final Gateway gateway;
    private final NoticeList notices;

    // Confined to the main loop's thread.
    private Optional<PlaceViewCache> cachedViews = Optional.empty();

    public Overviews(Gateway gateway, NoticeList notices) {
        this.gateway = gateway;
        this.notices = notices;
    }

    /** The options of {@code GetOverviewRequest}. */
    record Query(Scope place, boolean prefersReserved, boolean ownOnly) {}

    /** @param ownPlaces the areas in which the user has reservations or waitlist entries */
    record UserState(
            NoticeList.Reader reader,
            List<Reservations.Detail> reservations,
            List<Reservations.Detail> invitations,
            List<Waitlist.EntryView> waitlistEntries,
            List<OfferedSeat> offeredSeats,
            DailyDraws.UserEntries draws,
            LoanHints loans,
            List<PlaceView> ownPlaces,
            Optional<PlaceView> place,
            List<PublicNotice> publicNotices) {}

    /** @param rules those of the seat's area on the offered day */
    record OfferedSeat(WaitlistId entry, Seat seat, BookingRules rules) {

        static Optional<OfferedSeat> of(LibraryState state, WaitlistEntry entry) {
            return entry.offer().map(offer -> {
                Seat seat = state.seat(offer.seat()).orElseThrow();
                return new OfferedSeat(
                        entry.id(),
                        seat,
                        LibraryRules.rulesFor(state, seat, entry.user(), entry.startIn(offer.slot())));
            });
        }
    }

    /** @param notices empty if loading them would delay the response */
    record OverviewData(UserState snapshot, Optional<List<PersonalNotice>> notices, boolean outdated) {}

    /** Lets a page decide whether it needs to load allocations and loans. */
    record LoanHints(boolean needAttention, int openAllocation) {

        static LoanHints of(LoanBook loans, UserId user, Instant now) {
            List<Application> applications = loans.applicationsOf(user).toList();
            return new LoanHints(
                    applications.stream().anyMatch(each -> each.status() == Application.Status.OFFERED)
                            || loans.loansOf(user).anyMatch(loan -> loan.isOverdue(now)),
                    loans.unarchivedAllocations()
                            .filter(each -> each.acceptsApplications(now))
                            .mapToInt(Allocation::number)
                            .filter(number -> applications.stream().noneMatch(each -> each.allocation() == number))
                            .max()
                            .orElse(0));
        }
    }

    OverviewData load(Call call, UserId user, Query query) {
        boolean outdated =
                call.freshness().stale() && gateway.readiness().notReadyReason().isPresent();
        Inputs.check(
                Inputs.allowedIf(call.actor().user().equals(user)),
                Inputs.text(TextRule.BRANCH, query.place().branch()),
                Inputs.text(TextRule.AREA, query.place().area()));
        UserState snapshot = gateway.read(
                        call, state -> notices.reader(state, user).map(reader -> readUserState(state, reader, query)))
                .orElseThrow(() -> new FailureException(Refusal.ACCOUNT_UNKNOWN));
        return new OverviewData(snapshot, loadNotices(call, snapshot.reader()), outdated);
    }

    /**
     * @param scope the area and the user group; without a group, the caller's own groups are used
     * @param from empty for the current opening day
     */
    DayRange listDays(Call call, Scope scope, Optional<LocalDate> from, int count) {
        Inputs.check(
                Inputs.place(scope),
                from.flatMap(this::checkDistance),
                Inputs.between("day_count", count, 1, LISTED_DAYS_MAX));
        return gateway.read(call, state -> {
            Scope place = findPlace(state, call, scope);
            Instant now = gateway.now();
            LocalDate first = from.orElseGet(() -> state.rules().effectiveDay(place, now));
            return currentViews(state).days(state, place, first, first.plusDays(count - 1L), now);
        });
    }

    private Optional<Failure> checkDistance(LocalDate from) {
        long days = ChronoUnit.DAYS.between(LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC), from);
        return Math.abs(days) <= FROM_DATE_DISTANCE_DAYS_MAX
                ? Optional.empty()
                : Optional.of(Inputs.invalid(
                        "from_date", "from_date is at most " + FROM_DATE_DISTANCE_DAYS_MAX + " days from today"));
    }

    private static Scope findPlace(LibraryState state, Call call, Scope scope) {
        Scope place = BookingSettings.findScope(state, call, scope);
        if (!state.hasPlace(place.of(""))) {
            throw new FailureException(Refusal.AREA_UNKNOWN);
        }
        return place;
    }

    private UserState readUserState(LibraryState state, NoticeList.Reader reader, Query query) {
        User user = reader.user();
        Instant now = gateway.now();
        PlaceViewCache views = currentViews(state);
        List<Reservations.Detail> reservations = state.reservationsOf(user.id()).stream()
                .filter(each -> !AgendaSortKey.of(each, now).isPast())
                .sorted(Comparator.comparing(each -> AgendaSortKey.of(each, now)))
                .map(each -> Reservations.detail(state, each))
                .toList();
        List<Waitlist.EntryView> waiting = Waitlist.visibleEntries(state, Actor.of(user), user.id())
                .map(entry -> Waitlist.EntryView.of(state, entry, now))
                .toList();
        List<Scope> reservedAreas =
                reservations.stream().map(each -> Scope.of(each.seat())).toList();
        List<PlaceView> ownPlaces = Stream.concat(
                        reservedAreas.stream(), waiting.stream().map(each -> Waitlist.areaOf(state, each.entry())))
                .distinct()
                .filter(views.catalogue()::hasArea)
                .map(area -> views.getOrCreate(state, state.rules().scopeFor(area, user.id()), now))
                .toList();
        Optional<PlaceView> place = Optional.of(query)
                .filter(requested -> !requested.ownOnly())
                .map(requested -> views.catalogue().chooseArea(preferredPlaces(state, requested, reservedAreas)))
                .map(area -> views.getOrCreate(state, state.rules().scopeFor(area, user.id()), now));
        var loans = LoanHints.of(state.loans(), user.id(), now);
        DailyDraws.UserEntries draws = DailyDraws.userEntries(state, Actor.of(user), user.id());
        List<Reservations.Detail> invitations = Rooms.invitations(state, Actor.of(user), user.id());
        List<OfferedSeat> offered = waiting.stream()
                .flatMap(each -> OfferedSeat.of(state, each.entry()).stream())
                .toList();
        return new UserState(
                reader,
                reservations,
                invitations,
                waiting,
                offered,
                draws,
                loans,
                ownPlaces,
                place,
                views.noticesAt(now));
    }

    private PlaceViewCache currentViews(LibraryState state) {
        PlaceViewCache views =
                cachedViews.filter(known -> known.isCurrent(state)).orElseGet(() -> new PlaceViewCache(state));
        cachedViews = Optional.of(views);
        return views;
    }

    private static List<Scope> preferredPlaces(LibraryState state, Query query, List<Scope> reservedAreas) {
        Stream<Scope> requested = state.places().find(query.place()).stream();
        return query.prefersReserved()
                ? Stream.concat(reservedAreas.stream(), requested).toList()
                : Stream.concat(requested, reservedAreas.stream()).toList();
    }

    private Optional<List<PersonalNotice>> loadNotices(Call call, NoticeList.Reader reader) {
        return notices.tryLoad(reader)
                ? Optional.of(notices.list(call, Optional.of(reader), NoticeList.LISTED_MAX))
                : Optional.empty();
    }
}
