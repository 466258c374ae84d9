package dlsms.feature.overview;

import dlsms.core.model.CheckInTerms;
import dlsms.core.model.NextStep;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Policy;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.feature.account.AccountApi;
import dlsms.feature.account.Accounts;
import dlsms.feature.messages.push.PushSubscriptions;
import dlsms.feature.notices.NoticeApi;
import dlsms.feature.reservations.DailyDrawApi;
import dlsms.feature.reservations.ReservationProtos;
import dlsms.feature.reservations.Waitlist;
import dlsms.feature.reservations.WaitlistApi;
import dlsms.feature.seats.SeatProtos;
import dlsms.feature.settings.BookingRulesApi;
import dlsms.feature.settings.LibraryApi;
import dlsms.feature.settings.OpeningHoursApi;
import dlsms.service.Blocking;
import dlsms.service.Inputs;
import dlsms.service.SearchText;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.IdentityCache;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.Area;
import dlsms.wire.v1.BookingDay;
import dlsms.wire.v1.BookingRules;
import dlsms.wire.v1.GetOverviewRequest;
import dlsms.wire.v1.ListBookingDaysRequest;
import dlsms.wire.v1.ListBookingDaysResponse;
import dlsms.wire.v1.Overview;
import dlsms.wire.v1.OverviewServiceGrpc;
import dlsms.wire.v1.PlaceOverview;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Implements the gRPC service dlsms.v1.OverviewService. */
public final class OverviewApi extends OverviewServiceGrpc.OverviewServiceImplBase {

    private final Overviews overviews;
    private final PushSubscriptions subscriptions;
    private final Accounts accounts;

    // All callers get the same message instances, so that the HTTP port can reuse their encoding.
    private final IdentityCache<PlaceView, PlaceOverview> placeCache =
            new IdentityCache<>(PlaceViewCache.CACHED_VIEWS_MAX, OverviewApi::toPlaceOverview);
    private final IdentityCache<PlaceView, OwnPlace> ownPlaceCache =
            new IdentityCache<>(PlaceViewCache.CACHED_VIEWS_MAX, OverviewApi::toOwnPlace);
    private final IdentityCache<DayRange, ListBookingDaysResponse> daysCache =
            new IdentityCache<>(PlaceViewCache.CACHED_VIEWS_MAX, OverviewApi::toDaysResponse);

    private record OwnPlace(Area area, BookingRules rules) {}

    public OverviewApi(Overviews overviews, PushSubscriptions subscriptions, Accounts accounts) {
        this.overviews = overviews;
        this.subscriptions = subscriptions;
        this.accounts = accounts;
    }

    @Override
    public void getOverview(GetOverviewRequest request, StreamObserver<Overview> to) {
        var query = new Overviews.Query(
                new Scope(request.getBranch(), request.getArea()), request.getPreferReserved(), request.getOwnOnly());
        Replies.send(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            return toProto(overviews.load(incoming.read(), user, query));
        });
    }

    @Override
    public void listBookingDays(ListBookingDaysRequest request, StreamObserver<ListBookingDaysResponse> to) {
        var scope = new Scope(request.getBranch(), request.getArea()).of(request.getGroup());
        int count = request.getDayCount() == 0 ? PlaceView.DAYS_SHOWN : request.getDayCount();
        Replies.send(to, incoming -> {
            Optional<LocalDate> from = request.getFromDate().isEmpty()
                    ? Optional.empty()
                    : Optional.of(Inputs.date("from_date", request.getFromDate()));
            return daysCache.get(overviews.listDays(incoming.read(), scope, from, count));
        });
    }

    private static ListBookingDaysResponse toDaysResponse(DayRange range) {
        var message = ListBookingDaysResponse.newBuilder()
                .setTimeZone(range.timeZone())
                .addAllDays(toBookingDays(range));
        range.rules()
                .forEach((day, rules) -> message.putBookingRules(day.toString(), BookingRulesApi.message(rules))
                        .putCheckInTerms(day.toString(), toCheckInTerms(rules)));
        return message.build();
    }

    private static List<BookingDay> toBookingDays(DayRange range) {
        return Blocking.compute(range.days()).stream()
                .map(day -> toBookingDay(day, range.startOfToday()))
                .toList();
    }

    private static BookingDay toBookingDay(dlsms.core.model.BookingDay day, Instant startOfToday) {
        var message = BookingDay.newBuilder()
                .setDate(day.date().toString())
                .setState(BookingDay.State.valueOf(day.state().name()))
                .setReason(day.reason());
        day.openPeriods()
                .forEach(open -> message.addOpenPeriodsBuilder()
                        .setStartTime(Convert.timestamp(open.start()))
                        .setEndTime(Convert.timestamp(open.end())));
        day.releaseTime()
                .filter(time -> !time.isBefore(startOfToday))
                .map(Convert::timestamp)
                .ifPresent(message::setReleaseTime);
        day.deadline().map(Convert::timestamp).ifPresent(message::setDeadlineTime);
        day.drawTime().map(Convert::timestamp).ifPresent(message::setDrawTime);
        day.drawEntryTime().map(Convert::timestamp).ifPresent(message::setDrawEntryTime);
        return message.build();
    }

    private Overview toProto(Overviews.OverviewData found) {
        Overviews.UserState snapshot = found.snapshot();
        User user = snapshot.reader().user();
        Timetable seats = snapshot.reader().seats();
        var message = Overview.newBuilder()
                .setUser(AccountApi.user(user))
                .setNoticesPending(found.notices().isEmpty())
                .setLoansNeedAttention(snapshot.loans().needAttention())
                .setOpenAllocationId(snapshot.loans().openAllocation())
                .setDrawLosses(snapshot.draws().losses())
                .setPushKey(subscriptions.publicKey())
                .addAllPublicNotices(LibraryApi.publicNotices(snapshot.publicNotices()))
                .setOutdated(found.outdated());
        user.details()
                .subscriptions()
                .forEach(each -> message.addPushSubscriptionKeys(each.keys().publicKey()));
        snapshot.reservations().forEach(each -> message.addReservations(ReservationProtos.of(each)));
        snapshot.reservations().stream()
                .filter(each -> each.nextStep().kind() == NextStep.Kind.CARRIED_OVER)
                .forEach(each -> message.addCarriedCheckInIds(each.reservation().number()));
        snapshot.invitations().forEach(each -> message.addInvitations(ReservationProtos.forGuest(each, user.id())));
        snapshot.draws().entries().forEach(each -> message.addDrawEntries(DailyDrawApi.entry(each)));
        for (Waitlist.EntryView each : snapshot.waitlistEntries()) {
            message.addWaitlistEntries(WaitlistApi.entry(each));
            each.entry().seat().ifPresent(seat -> addLabel(message, seats, seat));
            each.entry().offer().ifPresent(offer -> addLabel(message, seats, offer.seat()));
        }
        snapshot.offeredSeats()
                .forEach(each -> message.addOfferedSeatsBuilder()
                        .setWaitlistEntryId(each.entry().value())
                        .setArea(each.seat().area())
                        .setPeople(each.seat().details().people())
                        .setBookingRules(BookingRulesApi.message(each.rules())));
        for (PersonalNotice each : found.notices().orElse(List.of())) {
            message.addNotices(NoticeApi.notice(each));
            each.seat().ifPresent(seat -> addLabel(message, seats, seat));
        }
        for (PlaceView view : snapshot.ownPlaces()) {
            OwnPlace own = ownPlaceCache.get(view);
            message.addOwnAreas(own.area()).addOwnRules(own.rules());
        }
        snapshot.place().map(placeCache::get).ifPresent(message::setPlace);
        return message.build();
    }

    private static void addLabel(Overview.Builder message, Timetable seats, SeatId seat) {
        String key = String.valueOf(seat.value());
        if (message.containsSeatLabels(key)) {
            return;
        }
        seats.seat(seat).ifPresent(found -> {
            message.putSeatLabels(key, found.seat().label());
            if (found.seat().isRoom()) {
                message.addGroupRoomIds(seat.value());
            }
        });
    }

    private static PlaceOverview toPlaceOverview(PlaceView view) {
        PlaceCatalogue catalogue = view.catalogue();
        var message = PlaceOverview.newBuilder()
                .setLibrary(LibraryApi.library(catalogue.detailsOf(Scope.ALL)).toBuilder()
                        .clearLogo())
                .addAllSeatFeatures(LibraryApi.seatFeatures(catalogue.detailsOf(Scope.ALL)))
                .setBranch(view.area().branch())
                .setArea(view.area().area())
                .setBookingRules(BookingRulesApi.message(view.rules()))
                .setCheckInTerms(toCheckInTerms(view.rules()))
                .addAllBookingDays(toBookingDays(view.days()))
                .setOpenDays(OpeningHoursApi.days(view.calendar(), view.today(), PlaceView.DAYS_SHOWN));
        catalogue.branches().forEach(each -> message.addBranches(SeatProtos.toBranchProto(each, catalogue.details())));
        catalogue
                .areasOf(view.area().branch())
                .map(each -> toAreaProto(catalogue, each))
                .sorted(Comparator.comparing(Area::getName, SearchText.NATURAL_ORDER))
                .forEach(message::addAreas);
        view.upcomingRules()
                .forEach((day, rules) -> message.putLaterRules(day.toString(), BookingRulesApi.message(rules))
                        .putLaterCheckInTerms(day.toString(), toCheckInTerms(rules)));
        view.otherAreaRules().forEach(rules -> message.addOtherAreaRules(BookingRulesApi.message(rules)));
        return message.build();
    }

    private static dlsms.wire.v1.CheckInTerms toCheckInTerms(RuleBook.EffectiveRules rules) {
        var terms = CheckInTerms.of(rules.rules(), Policy.DEFAULT);
        return dlsms.wire.v1.CheckInTerms.newBuilder()
                .setAutomatic(terms.isAutomatic())
                .setEarlyMinutes((int) terms.early().toMinutes())
                .setLateMinutes((int) terms.late().toMinutes())
                .setCountsNoShows(terms.countsNoShows())
                .setPresence(terms.proof().field())
                .build();
    }

    private static OwnPlace toOwnPlace(PlaceView view) {
        return new OwnPlace(
                toAreaProto(view.catalogue(), view.area()).toBuilder()
                        .clearPlan()
                        .build(),
                BookingRulesApi.message(view.rules()).toBuilder().clearSources().build());
    }

    private static Area toAreaProto(PlaceCatalogue catalogue, Scope area) {
        return SeatProtos.area(area, catalogue.seatCount(area), catalogue.details());
    }
}
