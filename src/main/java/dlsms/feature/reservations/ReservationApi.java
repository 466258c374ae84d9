package dlsms.feature.reservations;

import com.google.api.HttpBody;
import com.google.protobuf.ByteString;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeriesPreview;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.account.Accounts;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Result;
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
import dlsms.wire.v1.SeatTime;
import dlsms.wire.v1.SitDownRequest;
import dlsms.wire.v1.StepAwayRequest;
import dlsms.wire.v1.TimeQuota;
import dlsms.wire.v1.UndoReservationRequest;
import dlsms.wire.v1.UpdateReservationRequest;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Implements the gRPC service dlsms.v1.ReservationService. */
public final class ReservationApi extends ReservationServiceGrpc.ReservationServiceImplBase {

    private static final int PAGE_SIZE_DEFAULT = 100;
    private static final int PAGE_SIZE_MAX = 1_000;
    private static final int BRANCH_PAGE_SIZE_MAX = 5_000;
    private static final String END_TIME_FIELD = "end_time";

    private final Gateway gateway;
    private final Reservations reservations;
    private final BatchReservations batches;
    private final ReservationList reservationList;
    private final PersonalCalendars calendars;
    private final dlsms.feature.reservations.SeatActions actions;
    private final Accounts accounts;
    private final Rooms rooms;

    public ReservationApi(
            Gateway gateway,
            Reservations reservations,
            ReservationList reservationList,
            Rooms rooms,
            PersonalCalendars calendars,
            Accounts accounts) {
        this.gateway = gateway;
        this.reservations = reservations;
        this.batches = new BatchReservations(gateway);
        this.reservationList = reservationList;
        this.calendars = calendars;
        this.actions = new dlsms.feature.reservations.SeatActions(gateway);
        this.accounts = accounts;
        this.rooms = rooms;
    }

    @Override
    public void createReservation(CreateReservationRequest request, StreamObserver<Reservation> to) {
        Replies.send(
                to,
                incoming -> Convert.slot(request.getStartTime(), request.getEndTime())
                        .then(slot -> accounts.withUser(
                                incoming.read(), request.getUser(), user -> reserve(incoming, user, slot, request))),
                message -> message);
    }

    private CompletableFuture<Result<Reservation>> reserve(
            CallContext incoming, UserId user, Slot slot, CreateReservationRequest request) {
        Function<PartyRequest, LibraryCommand.Reserve> command =
                party -> new LibraryCommand.Reserve(user, new SeatId(request.getSeatId()), slot, false, party);
        var partyInput = new Rooms.PartyInput(request.getPeople(), request.getGuestsList(), request.getRoomAnswer());
        if (request.getValidateOnly()) {
            return rooms.dryRunParty(incoming.read(), user, partyInput)
                    .thenCompose(result -> result.then(dryRun -> reservations
                            .dryRunReserve(incoming.read(), command.apply(dryRun.party()))
                            .thenCompose(dryRunResult -> reservations.withDetails(incoming.read(), dryRunResult))
                            .thenApply(dryRunResult ->
                                    dryRunResult.map(detail -> ReservationProtos.ofDryRun(detail, dryRun.entered())))))
                    .thenApply(result -> Accounts.maySeeName(incoming.read(), request.getUser(), user)
                            ? result
                            : result.map(dryRunResult -> dryRunResult.toBuilder()
                                    .clearUserName()
                                    .clearStudentId()
                                    .build()));
        }
        Call call = partyInput.guests().isEmpty() ? incoming.call("") : incoming.callWithInputHash(request);
        return rooms.invite(
                        call,
                        user,
                        partyInput,
                        party -> reservations.reserve(call.withReason(request.getReason()), command.apply(party)),
                        firstOutcome -> CompletableFuture.completedFuture(
                                firstOutcome.map(outcome -> ((Outcome.Reserved) outcome).reservation())))
                .thenCompose(written -> reservations.withDetails(incoming.read(), written))
                .thenApply(written -> written.map(ReservationProtos::of));
    }

    @Override
    public void reserveAnySeat(ReserveAnySeatRequest request, StreamObserver<ReserveAnySeatResponse> to) {
        Replies.send(
                to,
                incoming -> accounts.withUser(
                        incoming.read(),
                        request.getUser(),
                        user -> SeatPreferenceProtos.toCriteria(
                                        user,
                                        request.getStartTime(),
                                        request.getEndTime(),
                                        request.getPreferencesList())
                                .then(criteria -> reserveAny(incoming, criteria, request))),
                SeatPreferenceProtos::of);
    }

    private CompletableFuture<Result<BatchReservations.AnySeatResult>> reserveAny(
            CallContext incoming, SeatCriteria criteria, ReserveAnySeatRequest request) {
        int adjacentSeatCount = request.getTogether() == 0 ? 1 : request.getTogether();
        Call call = request.getGuestsCount() == 0 ? incoming.call("") : incoming.callWithInputHash(request);
        return rooms.invite(
                call,
                criteria.user(),
                new Rooms.PartyInput(request.getPeople(), request.getGuestsList(), request.getRoomAnswer()),
                party -> batches.reserveAny(
                        call.withReason(request.getReason()),
                        new LibraryCommand.ReserveAny(
                                criteria.with(party), adjacentSeatCount, request.getJoinWaitlist())),
                firstOutcome -> batches.toAnySeatResult(call, firstOutcome));
    }

    @Override
    public void batchCreateReservations(
            BatchCreateReservationsRequest request, StreamObserver<BatchCreateReservationsResponse> to) {

        Replies.send(
                to,
                incoming -> Result.mapAll(request.getReservationsList(), ReservationApi::parseSeatTime)
                        .then(requested -> accounts.withUser(
                                incoming.read(),
                                request.getUser(),
                                user -> reserveSeveral(incoming, user, requested, request))),
                created -> BatchCreateReservationsResponse.newBuilder()
                        .addAllReservations(
                                created.stream().map(ReservationProtos::of).toList())
                        .build());
    }

    private CompletableFuture<Result<List<Reservations.Detail>>> reserveSeveral(
            CallContext incoming,
            UserId user,
            List<LibraryCommand.SeatTime> requested,
            BatchCreateReservationsRequest request) {
        Call call = incoming.callWithInputHash(request);
        return rooms.invite(
                call,
                user,
                partyOf(request),
                party -> batches.reserve(
                        call.withReason(request.getReason()), user, requested, repetitionOf(request), party),
                firstOutcome -> batches.withDetails(call, firstOutcome));
    }

    @Override
    public void previewReservations(
            BatchCreateReservationsRequest request, StreamObserver<PreviewReservationsResponse> to) {
        Replies.send(
                to,
                incoming -> Result.mapAll(request.getReservationsList(), ReservationApi::parseSeatTime)
                        .then(requested -> accounts.withUser(
                                incoming.read(),
                                request.getUser(),
                                user -> preview(incoming.read(), user, requested, request))),
                ReservationProtos::ofPreview);
    }

    private CompletableFuture<Result<List<SeriesPreview.Date>>> preview(
            Call call, UserId user, List<LibraryCommand.SeatTime> requested, BatchCreateReservationsRequest request) {
        return rooms.dryRunParty(call, user, partyOf(request))
                .thenCompose(result -> result.then(
                        dryRun -> batches.preview(call, user, requested, repetitionOf(request), dryRun.party())));
    }

    private static Rooms.PartyInput partyOf(BatchCreateReservationsRequest request) {
        return new Rooms.PartyInput(request.getPeople(), request.getGuestsList(), request.getRoomAnswer());
    }

    private static BatchReservations.Repetition repetitionOf(BatchCreateReservationsRequest request) {
        return new BatchReservations.Repetition(
                request.getWeeks() == 0 ? 1 : request.getWeeks(),
                request.getIntervalWeeks() == 0 ? 1 : request.getIntervalWeeks());
    }

    private static Result<LibraryCommand.SeatTime> parseSeatTime(SeatTime requested) {
        return Convert.slot(requested.getStartTime(), requested.getEndTime())
                .map(slot -> new LibraryCommand.SeatTime(new SeatId(requested.getSeatId()), slot));
    }

    @Override
    public void moveReservation(MoveReservationRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        writeAndReply(
                to,
                incoming -> Convert.window(request.getStartTime(), request.getEndTime())
                        .then(time -> reservations.move(
                                incoming.call("").withReason(request.getReason()),
                                id,
                                new SeatId(request.getSeatId()),
                                request.getCode(),
                                time)));
    }

    @Override
    public void getReservation(GetReservationRequest request, StreamObserver<Reservation> to) {
        Replies.send(
                to,
                incoming -> reservations.get(incoming.read(), new ReservationId(request.getReservationId())),
                ReservationProtos::of);
    }

    @Override
    public void listReservations(ListReservationsRequest request, StreamObserver<ListReservationsResponse> to) {
        Result<Reservations.Filter> requested = parseStatuses(request.getStatusesList())
                .map(statuses -> new Reservations.Filter(statuses, request.getUpcomingOnly()));
        Instant now = gateway.now();
        Replies.send(
                to,
                incoming -> Page.of(request.getPageSize(), request.getPageToken(), PAGE_SIZE_DEFAULT, PAGE_SIZE_MAX)
                        .then(page -> requested
                                .then(filter -> accounts.withUser(
                                        incoming.read(),
                                        request.getUser(),
                                        user -> reservations.agenda(incoming.read(), user, filter, now)))
                                .thenApply(result -> result.flatMap(all -> toAgendaPage(page, all, now)))),
                response -> response);
    }

    private static Result<ListReservationsResponse> toAgendaPage(
            Page page, List<Reservations.Detail> all, Instant now) {
        Optional<AgendaSortKey> after = AgendaSortKey.parse(page.after());
        if (after.isEmpty() && !page.after().isEmpty()) {
            return Page.badToken();
        }
        List<Reservations.Detail> rest = all.stream()
                .dropWhile(each -> after.filter(end -> sortKey(each, now).compareTo(end) <= 0)
                        .isPresent())
                .toList();
        return Result.ok(ListReservationsResponse.newBuilder()
                .addAllReservations(
                        page.of(rest).stream().map(ReservationProtos::of).toList())
                .setNextPageToken(page.nextToken(rest, each -> sortKey(each, now)))
                .build());
    }

    private static AgendaSortKey sortKey(Reservations.Detail detail, Instant now) {
        return AgendaSortKey.of(detail.reservation(), now);
    }

    private static Result<Set<dlsms.core.model.Reservation.Status>> parseStatuses(List<Reservation.Status> requested) {
        if (requested.contains(Reservation.Status.UNRECOGNIZED)) {
            return Convert.badValue("statuses", "statuses contains an unknown status");
        }
        return Result.ok(requested.stream()
                .filter(status -> status.getNumber() > 0)
                .map(status -> dlsms.core.model.Reservation.Status.valueOf(status.name()))
                .collect(Collectors.toSet()));
    }

    @Override
    public void updateReservation(UpdateReservationRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        writeAndReply(
                to,
                incoming -> parseNewEnd(request)
                        .then(end ->
                                reservations.changeEnd(incoming.call("").withReason(request.getReason()), id, end)));
    }

    private static Result<Instant> parseNewEnd(UpdateReservationRequest request) {
        return UpdateMasks.requireOnly(END_TIME_FIELD, request.getUpdateMask(), request.getReservation())
                .flatMap(reservation -> Convert.instant(END_TIME_FIELD, reservation.getEndTime()));
    }

    @Override
    public void checkIn(CheckInRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        Replies.send(
                to,
                incoming -> reservations
                        .checkIn(incoming.call(""), id, request.getCode())
                        .thenCompose(written -> reservations.withDetails(incoming.read(), written))
                        .thenApply(found -> found.map(detail -> ReservationProtos.forCaller(
                                detail, incoming.read().actor()))),
                answer -> answer);
    }

    @Override
    public void cancelReservation(CancelReservationRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        writeAndReply(to, incoming -> reservations.cancel(incoming.call("").withReason(request.getReason()), id));
    }

    @Override
    public void sitDown(SitDownRequest request, StreamObserver<Reservation> to) {
        var seat = new SeatId(request.getSeatId());
        writeAndReply(
                to,
                incoming -> Convert.instant(END_TIME_FIELD, request.getEndTime())
                        .then(end -> accounts.withUser(
                                incoming.read(),
                                request.getUser(),
                                user -> reservations.sitDown(incoming.call(""), user, seat, end, request.getCode()))));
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
        Result<SeatProblem.Kind> problem = switch (request.getKind()) {
            case OCCUPIED -> Result.ok(SeatProblem.Kind.OCCUPIED);
            case BROKEN -> Result.ok(SeatProblem.Kind.BROKEN);
            case KIND_UNSPECIFIED, UNRECOGNIZED ->
                Result.failed(
                        Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, "kind", "kind must be OCCUPIED or BROKEN"));
        };
        writeAndReply(
                to,
                incoming -> problem.then(kind -> reservations.reportProblem(
                        incoming.callWithInputHash(
                                request.toBuilder().clearCode().build()),
                        id,
                        kind,
                        request.getDescription().strip(),
                        request.getCode())));
    }

    @Override
    public void getSeatActions(GetSeatActionsRequest request, StreamObserver<SeatActions> to) {
        Result<Optional<Slot>> period = request.hasStartTime() || request.hasEndTime()
                ? Convert.slot(request.getStartTime(), request.getEndTime()).map(Optional::of)
                : Result.ok(Optional.empty());
        Replies.send(
                to,
                incoming -> accounts.withUser(
                        incoming.read(),
                        request.getUser(),
                        user -> period.then(slot ->
                                actions.listForSeat(incoming.read(), user, new SeatId(request.getSeatId()), slot))),
                found -> SeatActions.newBuilder()
                        .setReservationId(found.reservation()
                                .map(dlsms.core.model.Reservation::number)
                                .orElse(0))
                        .addAllActions(found.all().stream()
                                .map(ReservationApi::toProto)
                                .toList())
                        .addAllTimeQuotas(found.timeQuotas().stream()
                                .map(ReservationApi::toProto)
                                .toList())
                        .build());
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
        Replies.send(
                to,
                incoming -> Page.of(request.getPageSize(), request.getPageToken(), PAGE_SIZE_MAX, PAGE_SIZE_MAX)
                        .then(page -> page.afterTime()
                                .then(after -> reservations.listForSeat(
                                        incoming.read(), new SeatId(request.getSeatId()), after, page.size() + 1))
                                .thenApply(result -> result.map(found -> seatPage(page, found)))),
                answer -> answer);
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
        Result<Page> page =
                Page.of(request.getPageSize(), request.getPageToken(), BRANCH_PAGE_SIZE_MAX, BRANCH_PAGE_SIZE_MAX);
        Optional<SeatId> seat =
                request.getSeatId() == 0 ? Optional.empty() : Optional.of(new SeatId(request.getSeatId()));
        Replies.send(
                to,
                incoming -> page.flatMap(size -> size.afterNumber()
                                .flatMap(after -> Convert.toOrderedSlot(request.getStartTime(), request.getEndTime())
                                        .map(period -> new ReservationList.BranchQuery(
                                                request.getBranch(),
                                                seat,
                                                period,
                                                request.getOver(),
                                                after,
                                                size.size() + 1))))
                        .then(requested -> reservationList
                                .listForBranch(incoming.read(), requested)
                                .thenApply(
                                        result -> result.flatMap(found -> page.map(size -> branchPage(size, found))))),
                answer -> answer);
    }

    private static ListBranchReservationsResponse branchPage(Page page, List<Reservations.Detail> found) {
        return ListBranchReservationsResponse.newBuilder()
                .addAllReservations(
                        page.of(found).stream().map(ReservationProtos::of).toList())
                .setNextPageToken(
                        page.nextToken(found, each -> each.reservation().id()))
                .build();
    }

    @Override
    public void getCalendarAddress(GetCalendarAddressRequest request, StreamObserver<CalendarAddress> to) {
        Replies.send(
                to,
                incoming -> accounts.withUser(
                        incoming.read(), request.getUser(), user -> calendars.address(incoming.read(), user)),
                ReservationApi::calendarAddress);
    }

    @Override
    public void renewCalendarAddress(GetCalendarAddressRequest request, StreamObserver<CalendarAddress> to) {
        Replies.send(
                to,
                incoming -> accounts.withUser(
                        incoming.read(), request.getUser(), user -> calendars.renew(incoming.call(""), user)),
                ReservationApi::calendarAddress);
    }

    private static CalendarAddress calendarAddress(String name) {
        return CalendarAddress.newBuilder().setPath("/v1/calendars/" + name).build();
    }

    @Override
    public void getCalendar(GetCalendarRequest request, StreamObserver<HttpBody> to) {
        Replies.send(
                to,
                incoming -> calendars.read(incoming.read(), request.getAddress(), request.getLanguage()),
                file -> HttpBody.newBuilder()
                        .setContentType("text/calendar; charset=utf-8")
                        .setData(ByteString.copyFrom(file))
                        .build());
    }

    private void writeAndReply(
            StreamObserver<Reservation> to,
            Function<CallContext, CompletableFuture<Result<dlsms.core.model.Reservation>>> useCase) {
        Replies.send(
                to,
                incoming -> useCase.apply(incoming)
                        .thenCompose(written -> reservations.withDetails(incoming.read(), written)),
                ReservationProtos::of);
    }
}
