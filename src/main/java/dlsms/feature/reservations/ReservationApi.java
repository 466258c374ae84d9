package dlsms.feature.reservations;

import com.google.api.HttpBody;
import com.google.protobuf.ByteString;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.account.Accounts;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.grpc.CallContext;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Page;
import dlsms.service.grpc.Replies;
import dlsms.service.grpc.UpdateMasks;
import dlsms.wire.v1.BatchCreateReservationsRequest;
import dlsms.wire.v1.BatchCreateReservationsResponse;
import dlsms.wire.v1.CalendarAddress;
import dlsms.wire.v1.CancelReservationRequest;
import dlsms.wire.v1.CheckInRequest;
import dlsms.wire.v1.CreateReservationRequest;
import dlsms.wire.v1.EndReservationRequest;
import dlsms.wire.v1.GetCalendarAddressRequest;
import dlsms.wire.v1.GetCalendarRequest;
import dlsms.wire.v1.GetReservationRequest;
import dlsms.wire.v1.GetSeatActionsRequest;
import dlsms.wire.v1.ListBranchReservationsRequest;
import dlsms.wire.v1.ListBranchReservationsResponse;
import dlsms.wire.v1.ListReservationTotalsResponse;
import dlsms.wire.v1.ListReservationsRequest;
import dlsms.wire.v1.ListReservationsResponse;
import dlsms.wire.v1.ListSeatReservationsRequest;
import dlsms.wire.v1.ListSeatReservationsResponse;
import dlsms.wire.v1.MoveReservationRequest;
import dlsms.wire.v1.PreviewReservationsResponse;
import dlsms.wire.v1.ReportSeatProblemRequest;
import dlsms.wire.v1.Reservation;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.ReserveAnySeatRequest;
import dlsms.wire.v1.ReserveAnySeatResponse;
import dlsms.wire.v1.SeatAction;
import dlsms.wire.v1.SeatActions;
import dlsms.wire.v1.SitDownRequest;
import dlsms.wire.v1.StepAwayRequest;
import dlsms.wire.v1.TimeQuota;
import dlsms.wire.v1.UndoReservationRequest;
import dlsms.wire.v1.UpdateReservationRequest;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Implements the gRPC service dlsms.v1.ReservationService. */
public final class ReservationApi extends ReservationServiceGrpc.ReservationServiceImplBase {

    private static final int PAGE_SIZE_DEFAULT = 100;
    private static final int PAGE_SIZE_MAX = 1_000;
    private static final int BRANCH_PAGE_SIZE_MAX = 5_000;
    private static final String END_TIME_FIELD = "end_time";

    private final Gateway gateway;
    private final Reservations reservations;
    private final BatchReservations batches;
    private final BranchReservations branchReservations;
    private final PersonalCalendars calendars;
    private final dlsms.feature.reservations.SeatActions actions;
    private final Accounts accounts;
    private final Rooms rooms;

    public ReservationApi(
            Gateway gateway, Reservations reservations, Rooms rooms, PersonalCalendars calendars, Accounts accounts) {
        this.gateway = gateway;
        this.reservations = reservations;
        this.batches = new BatchReservations(gateway);
        this.branchReservations = new BranchReservations(gateway);
        this.calendars = calendars;
        this.actions = new dlsms.feature.reservations.SeatActions(gateway);
        this.accounts = accounts;
        this.rooms = rooms;
    }

    @Override
    public void createReservation(CreateReservationRequest request, StreamObserver<Reservation> to) {
        Replies.send(
                to, incoming -> request.getValidateOnly() ? dryRun(incoming, request) : reserve(incoming, request));
    }

    private Reservation reserve(CallContext incoming, CreateReservationRequest request) {
        var seat = new SeatId(request.getSeatId());
        Slot slot = Convert.slot(request.getStartTime(), request.getEndTime());
        UserId user = accounts.resolve(incoming.read(), request.getUser());
        Call call = request.getGuestsCount() == 0 ? incoming.call("") : incoming.callWithInputHash(request);
        var reserved = (Outcome.Reserved) rooms.invite(
                call.withReason(request.getReason()),
                user,
                partyOf(request),
                party -> new LibraryCommand.Reserve(user, seat, slot, false, party));
        return ReservationProtos.of(reservations.withDetails(incoming.read(), reserved.reservation()));
    }

    private Reservation dryRun(CallContext incoming, CreateReservationRequest request) {
        var seat = new SeatId(request.getSeatId());
        Slot slot = Convert.slot(request.getStartTime(), request.getEndTime());
        UserId user = accounts.resolve(incoming.read(), request.getUser());
        Rooms.DryRunParty party = rooms.dryRunParty(incoming.read(), user, partyOf(request));
        var command = new LibraryCommand.Reserve(user, seat, slot, false, party.party());
        var reservation = reservations.dryRunReserve(incoming.read(), command);
        Reservations.Detail detail = reservations.withDetails(incoming.read(), reservation);
        Reservation message = ReservationProtos.ofDryRun(detail, party.entered());
        return Accounts.maySeeName(incoming.read(), request.getUser(), user)
                ? message
                : message.toBuilder().clearUserName().clearStudentId().build();
    }

    private static Rooms.PartyInput partyOf(CreateReservationRequest request) {
        return new Rooms.PartyInput(request.getPeople(), request.getGuestsList(), request.getRoomAnswer());
    }

    @Override
    public void reserveAnySeat(ReserveAnySeatRequest request, StreamObserver<ReserveAnySeatResponse> to) {
        Replies.send(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            SeatCriteria criteria = SeatPreferenceProtos.toCriteria(
                    user, request.getStartTime(), request.getEndTime(), request.getPreferencesList());
            int together = request.getTogether() == 0 ? 1 : request.getTogether();
            Call call = request.getGuestsCount() == 0 ? incoming.call("") : incoming.callWithInputHash(request);
            Outcome outcome = rooms.invite(
                    call.withReason(request.getReason()),
                    user,
                    new Rooms.PartyInput(request.getPeople(), request.getGuestsList(), request.getRoomAnswer()),
                    party -> BatchReservations.anySeatCommand(
                            criteria.with(party), together, request.getJoinWaitlist()));
            return SeatPreferenceProtos.of(batches.toAnySeatResult(call, outcome));
        });
    }

    @Override
    public void batchCreateReservations(
            BatchCreateReservationsRequest request, StreamObserver<BatchCreateReservationsResponse> to) {
        Replies.send(to, incoming -> {
            List<LibraryCommand.SeatTime> requested = parseSeatTimes(request);
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            Call call = incoming.callWithInputHash(request).withReason(request.getReason());
            Outcome outcome = rooms.invite(
                    call,
                    user,
                    partyOf(request),
                    party -> batches.seriesCommand(call, user, requested, repetitionOf(request), party));
            List<Reservations.Detail> created = batches.withDetails(call, outcome);
            return BatchCreateReservationsResponse.newBuilder()
                    .addAllReservations(
                            created.stream().map(ReservationProtos::of).toList())
                    .build();
        });
    }

    @Override
    public void previewReservations(
            BatchCreateReservationsRequest request, StreamObserver<PreviewReservationsResponse> to) {
        Replies.send(to, incoming -> {
            List<LibraryCommand.SeatTime> requested = parseSeatTimes(request);
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            Call call = incoming.read();
            PartyRequest party = rooms.dryRunParty(call, user, partyOf(request)).party();
            return ReservationProtos.ofPreview(batches.preview(call, user, requested, repetitionOf(request), party));
        });
    }

    private static Rooms.PartyInput partyOf(BatchCreateReservationsRequest request) {
        return new Rooms.PartyInput(request.getPeople(), request.getGuestsList(), request.getRoomAnswer());
    }

    private static BatchReservations.Repetition repetitionOf(BatchCreateReservationsRequest request) {
        return new BatchReservations.Repetition(
                request.getWeeks() == 0 ? 1 : request.getWeeks(),
                request.getIntervalWeeks() == 0 ? 1 : request.getIntervalWeeks());
    }

    private static List<LibraryCommand.SeatTime> parseSeatTimes(BatchCreateReservationsRequest request) {
        return request.getReservationsList().stream()
                .map(each -> new LibraryCommand.SeatTime(
                        new SeatId(each.getSeatId()), Convert.slot(each.getStartTime(), each.getEndTime())))
                .toList();
    }

    @Override
    public void moveReservation(MoveReservationRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        writeAndReply(to, incoming -> {
            Optional<Slot> time = Convert.window(request.getStartTime(), request.getEndTime());
            Call call = incoming.call("").withReason(request.getReason());
            return reservations.move(call, id, new SeatId(request.getSeatId()), request.getCode(), time);
        });
    }

    @Override
    public void getReservation(GetReservationRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        Replies.send(to, incoming -> ReservationProtos.of(reservations.get(incoming.read(), id)));
    }

    @Override
    public void listReservations(ListReservationsRequest request, StreamObserver<ListReservationsResponse> to) {
        Replies.send(to, incoming -> {
            Instant now = gateway.now();
            Page page = Page.of(request.getPageSize(), request.getPageToken(), PAGE_SIZE_DEFAULT, PAGE_SIZE_MAX);
            var filter = new Reservations.Filter(
                    BranchReservationProtos.toStatuses(request.getStatusesList()), request.getUpcomingOnly());
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            return toAgendaPage(page, reservations.agenda(incoming.read(), user, filter, now), now);
        });
    }

    private static ListReservationsResponse toAgendaPage(Page page, List<Reservations.Detail> all, Instant now) {
        Optional<AgendaSortKey> after = AgendaSortKey.parse(page.after());
        if (after.isEmpty() && !page.after().isEmpty()) {
            throw Page.badToken();
        }
        List<Reservations.Detail> rest = all.stream()
                .dropWhile(each -> after.filter(end -> sortKey(each, now).compareTo(end) <= 0)
                        .isPresent())
                .toList();
        return ListReservationsResponse.newBuilder()
                .addAllReservations(
                        page.of(rest).stream().map(ReservationProtos::of).toList())
                .setNextPageToken(page.nextToken(rest, each -> sortKey(each, now)))
                .build();
    }

    private static AgendaSortKey sortKey(Reservations.Detail detail, Instant now) {
        return AgendaSortKey.of(detail.reservation(), now);
    }

    @Override
    public void updateReservation(UpdateReservationRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        writeAndReply(to, incoming -> {
            Reservation values =
                    UpdateMasks.requireOnly(END_TIME_FIELD, request.getUpdateMask(), request.getReservation());
            Instant end = Convert.instant(END_TIME_FIELD, values.getEndTime());
            return reservations.changeEnd(incoming.call("").withReason(request.getReason()), id, end);
        });
    }

    @Override
    public void checkIn(CheckInRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        Replies.send(to, incoming -> {
            Call call = incoming.call("");
            var checkedIn = reservations.checkIn(call, id, request.getCode());
            return ReservationProtos.forCaller(reservations.withDetails(incoming.read(), checkedIn), call.actor());
        });
    }

    @Override
    public void cancelReservation(CancelReservationRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        writeAndReply(to, incoming -> reservations.cancel(incoming.call("").withReason(request.getReason()), id));
    }

    @Override
    public void sitDown(SitDownRequest request, StreamObserver<Reservation> to) {
        var seat = new SeatId(request.getSeatId());
        writeAndReply(to, incoming -> {
            Instant end = Convert.instant(END_TIME_FIELD, request.getEndTime());
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            return reservations.sitDown(incoming.call(""), user, seat, end, request.getCode());
        });
    }

    @Override
    public void stepAway(StepAwayRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        writeAndReply(to, incoming -> reservations.stepAway(incoming.call(""), id));
    }

    @Override
    public void endReservation(EndReservationRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        writeAndReply(to, incoming -> reservations.end(incoming.call("").withReason(request.getReason()), id));
    }

    @Override
    public void undoReservation(UndoReservationRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        writeAndReply(to, incoming -> reservations.undo(incoming.call(""), id, request.getCode()));
    }

    @Override
    public void reportSeatProblem(ReportSeatProblemRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        writeAndReply(to, incoming -> {
            SeatProblem.Kind kind = switch (request.getKind()) {
                case OCCUPIED -> SeatProblem.Kind.OCCUPIED;
                case BROKEN -> SeatProblem.Kind.BROKEN;
                case KIND_UNSPECIFIED, UNRECOGNIZED -> throw Inputs.badValue("kind", "kind must be OCCUPIED or BROKEN");
            };
            Call call =
                    incoming.callWithInputHash(request.toBuilder().clearCode().build());
            return reservations.reportProblem(
                    call, id, kind, request.getDescription().strip(), request.getCode());
        });
    }

    @Override
    public void getSeatActions(GetSeatActionsRequest request, StreamObserver<SeatActions> to) {
        Replies.send(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            Optional<Slot> period = request.hasStartTime() || request.hasEndTime()
                    ? Optional.of(Convert.slot(request.getStartTime(), request.getEndTime()))
                    : Optional.empty();
            return toProto(actions.listForSeat(incoming.read(), user, new SeatId(request.getSeatId()), period));
        });
    }

    private static SeatActions toProto(dlsms.feature.reservations.SeatActions.Actions found) {
        return SeatActions.newBuilder()
                .setReservationId(found.reservation()
                        .map(dlsms.core.model.Reservation::number)
                        .orElse(0))
                .addAllActions(found.all().stream().map(ReservationApi::toProto).toList())
                .addAllTimeQuotas(
                        found.timeQuotas().stream().map(ReservationApi::toProto).toList())
                .build();
    }

    private static TimeQuota toProto(dlsms.core.model.TimeQuota quota) {
        return TimeQuota.newBuilder()
                .setRule(quota.rule().field())
                .setMinutesMax(quota.minutesMax())
                .setMinutesLeft(quota.minutesLeft())
                .build();
    }

    private static SeatAction toProto(dlsms.feature.reservations.SeatActions.ActionStatus possible) {
        var action = SeatAction.newBuilder()
                .setKind(SeatAction.Kind.valueOf(possible.action().name()))
                .setAllowed(possible.refusal().isEmpty());
        possible.until().map(Convert::timestamp).ifPresent(action::setEndTime);
        possible.refusal()
                .ifPresent(why ->
                        action.setReason(why.reason()).setText(why.text()).putAllDetails(why.isoDetails()));
        return action.build();
    }

    @Override
    public void listSeatReservations(
            ListSeatReservationsRequest request, StreamObserver<ListSeatReservationsResponse> to) {
        var seat = new SeatId(request.getSeatId());
        Replies.send(to, incoming -> {
            Page page = Page.of(request.getPageSize(), request.getPageToken(), PAGE_SIZE_MAX, PAGE_SIZE_MAX);
            return seatPage(page, reservations.listForSeat(incoming.read(), seat, page.afterTime(), page.size() + 1));
        });
    }

    // Builds a page of a seat's reservations. The page token is a reservation's end time, which is unique because a
    // seat's open reservations never overlap.
    private static ListSeatReservationsResponse seatPage(Page page, List<Reservations.Detail> found) {
        return ListSeatReservationsResponse.newBuilder()
                .addAllReservations(
                        page.of(found).stream().map(ReservationProtos::of).toList())
                .setNextPageToken(
                        page.nextToken(found, each -> each.reservation().slot().end()))
                .build();
    }

    @Override
    public void listBranchReservations(
            ListBranchReservationsRequest request, StreamObserver<ListBranchReservationsResponse> to) {
        Replies.send(to, incoming -> {
            Page page = branchPage(request);
            var listing = branchReservations.list(
                    incoming.read(),
                    filterOf(incoming, request),
                    request.getOrderByStart(),
                    BranchReservationProtos.toPosition(page),
                    page.size());
            return Blocking.compute(() -> BranchReservationProtos.ofReservations(listing));
        });
    }

    @Override
    public void listReservationTotals(
            ListBranchReservationsRequest request, StreamObserver<ListReservationTotalsResponse> to) {
        Replies.send(to, incoming -> {
            Page page = branchPage(request);
            var listing = branchReservations.totals(
                    incoming.read(),
                    filterOf(incoming, request),
                    BranchReservationProtos.toPosition(page),
                    page.size());
            return Blocking.compute(() -> BranchReservationProtos.ofTotals(listing));
        });
    }

    private static Page branchPage(ListBranchReservationsRequest request) {
        return Page.of(request.getPageSize(), request.getPageToken(), BRANCH_PAGE_SIZE_MAX, BRANCH_PAGE_SIZE_MAX);
    }

    private ReservationFilter filterOf(CallContext incoming, ListBranchReservationsRequest request) {
        Optional<UserId> user = request.getUser().isEmpty()
                ? Optional.empty()
                : Optional.of(accounts.resolve(incoming.read(), request.getUser()));
        return BranchReservationProtos.toFilter(request, user);
    }

    @Override
    public void getCalendarAddress(GetCalendarAddressRequest request, StreamObserver<CalendarAddress> to) {
        Replies.send(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            return calendarAddress(calendars.address(incoming.read(), user));
        });
    }

    @Override
    public void renewCalendarAddress(GetCalendarAddressRequest request, StreamObserver<CalendarAddress> to) {
        Replies.send(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            return calendarAddress(calendars.renew(incoming.call(""), user));
        });
    }

    private static CalendarAddress calendarAddress(String name) {
        return CalendarAddress.newBuilder().setPath("/v1/calendars/" + name).build();
    }

    @Override
    public void getCalendar(GetCalendarRequest request, StreamObserver<HttpBody> to) {
        Replies.send(to, incoming -> {
            byte[] file = calendars.read(incoming.read(), request.getAddress(), request.getLanguage());
            return HttpBody.newBuilder()
                    .setContentType("text/calendar; charset=utf-8")
                    .setData(ByteString.copyFrom(file))
                    .build();
        });
    }

    private void writeAndReply(
            StreamObserver<Reservation> to, Function<CallContext, dlsms.core.model.Reservation> write) {
        Replies.send(to, incoming -> {
            var written = write.apply(incoming);
            return ReservationProtos.of(reservations.withDetails(incoming.read(), written));
        });
    }
}
