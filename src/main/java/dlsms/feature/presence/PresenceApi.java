package dlsms.feature.presence;

import com.google.api.HttpBody;
import com.google.protobuf.ByteString;
import dlsms.core.codec.NamedFieldCodec;
import dlsms.core.model.PlaceNameField;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.value.SeatId;
import dlsms.feature.account.Access;
import dlsms.feature.account.ApiKeys;
import dlsms.feature.reservations.ReservationProtos;
import dlsms.feature.reservations.Reservations;
import dlsms.feature.reservations.RoomCalendars;
import dlsms.integration.auth.DeviceKeys;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import dlsms.service.grpc.CallContext;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.AreaPresence;
import dlsms.wire.v1.ArriveRequest;
import dlsms.wire.v1.ArriveResponse;
import dlsms.wire.v1.CreateDeviceKeyRequest;
import dlsms.wire.v1.DeviceKey;
import dlsms.wire.v1.EmptySeatReport;
import dlsms.wire.v1.FreePlace;
import dlsms.wire.v1.FreeSeats;
import dlsms.wire.v1.GetFreeSeatsRequest;
import dlsms.wire.v1.GetPresenceStatusRequest;
import dlsms.wire.v1.GetRoomCalendarRequest;
import dlsms.wire.v1.GetScreenCodeRequest;
import dlsms.wire.v1.OpenDoorRequest;
import dlsms.wire.v1.OpenDoorResponse;
import dlsms.wire.v1.PresenceServiceGrpc;
import dlsms.wire.v1.PresenceStatus;
import dlsms.wire.v1.ReportEmptySeatRequest;
import dlsms.wire.v1.ReportPassageRequest;
import dlsms.wire.v1.ReportPassageResponse;
import dlsms.wire.v1.ScanCodeRequest;
import dlsms.wire.v1.ScanTicket;
import dlsms.wire.v1.ScreenCode;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Implements the gRPC service dlsms.v1.PresenceService. */
public final class PresenceApi extends PresenceServiceGrpc.PresenceServiceImplBase {

    private final Gateway gateway;
    private final Screens screens;
    private final Gates gates;
    private final Doors doors;
    private final RoomKeys roomKeys;
    private final RoomCalendars calendars;
    private final Reservations reservations;
    private final dlsms.feature.seats.FreeSeats freeSeats;
    private final ApiKeys apiKeys;

    public PresenceApi(Gateway gateway, Screens screens, Gates gates, Reservations reservations, Access access) {
        this.gateway = gateway;
        this.screens = screens;
        this.gates = gates;
        this.doors = new Doors(gateway);
        this.roomKeys = new RoomKeys(gateway);
        this.calendars = new RoomCalendars(gateway);
        this.reservations = reservations;
        this.freeSeats = new dlsms.feature.seats.FreeSeats(gateway);
        this.apiKeys = new ApiKeys(access);
    }

    @Override
    public void createDeviceKey(CreateDeviceKeyRequest request, StreamObserver<DeviceKey> to) {
        Instant expiresAt =
                gateway.now().plus(ApiKeys.lifetime(request.getDays())).truncatedTo(ChronoUnit.SECONDS);
        Replies.send(
                to,
                incoming -> parseKind(request)
                        .then(kind -> kind.belongsToRoom()
                                ? createRoomKey(incoming, request, kind, expiresAt)
                                : createPlaceKey(incoming, request, kind, expiresAt)),
                key -> key.setExpireTime(Convert.timestamp(expiresAt)).build());
    }

    private CompletableFuture<Result<DeviceKey.Builder>> createPlaceKey(
            CallContext incoming, CreateDeviceKeyRequest request, DeviceKeys.Kind kind, Instant expiresAt) {
        return Inputs.check(Inputs.require(
                        request.getSeatId() == 0, "seat_id", "seat_id is only for a door lock or a calendar"))
                .then(valid -> screens.resolvePlace(incoming.read(), new Scope(request.getBranch(), request.getArea())))
                .thenCompose(result -> result.then(place -> createKey(
                        incoming,
                        request,
                        account -> screens.createKey(new DeviceKeys.Device(kind, account, place, expiresAt)))));
    }

    private CompletableFuture<Result<DeviceKey.Builder>> createRoomKey(
            CallContext incoming, CreateDeviceKeyRequest request, DeviceKeys.Kind kind, Instant expiresAt) {
        Call call = incoming.read();
        return roomKeys.findRoom(call, new Scope(request.getBranch(), request.getArea()), request.getSeatId())
                .thenCompose(result -> result.then(room -> createKey(
                        incoming,
                        request,
                        account ->
                                roomKeys.create(call, new DeviceKeys.RoomDevice(kind, account, room.id(), expiresAt)))))
                .thenApply(result -> result.map(
                        key -> kind.isCalendar() ? key.setCalendarPath(RoomCalendars.path(key.getKey())) : key));
    }

    private CompletableFuture<Result<DeviceKey.Builder>> createKey(
            CallContext incoming, CreateDeviceKeyRequest request, Function<User, String> signer) {
        return incoming.requireRecentSignIn()
                .then(recent -> apiKeys.findOrCreateDeviceAccount(
                        incoming.call(""),
                        incoming.responsibleUser(),
                        request.getName(),
                        request.getKind().name(),
                        request.getDays()))
                .thenApply(result -> result.map(account ->
                        DeviceKey.newBuilder().setUserId(account.number()).setKey(signer.apply(account))));
    }

    private static Result<DeviceKeys.Kind> parseKind(CreateDeviceKeyRequest request) {
        return switch (request.getKind()) {
            case SCREEN -> Result.ok(DeviceKeys.Kind.SCREEN);
            case GATE ->
                request.getArea().isEmpty()
                        ? Result.ok(DeviceKeys.Kind.GATE)
                        : Convert.badValue("area", "area must be empty: a gate belongs to a whole branch");
            case DOOR -> Result.ok(DeviceKeys.Kind.DOOR);
            case CALENDAR -> Result.ok(DeviceKeys.Kind.CALENDAR);
            case CALENDAR_WITH_NAMES -> Result.ok(DeviceKeys.Kind.CALENDAR_WITH_NAMES);
            case KIND_UNSPECIFIED, UNRECOGNIZED ->
                Convert.badValue("kind", "kind must be SCREEN or GATE, or one of DOOR, CALENDAR, CALENDAR_WITH_NAMES");
        };
    }

    @Override
    public void getScreenCode(GetScreenCodeRequest request, StreamObserver<ScreenCode> to) {
        Replies.send(
                to,
                incoming -> screens.code(incoming.read(), request.getKey()),
                code -> ScreenCode.newBuilder()
                        .setBranch(code.screen().place().branch())
                        .setArea(code.screen().place().area())
                        .setDigits(code.digits())
                        .setScanCode(code.scanCode())
                        .setChangeMillis((int) code.timeUntilChange().toMillis())
                        .setKeyExpireTime(Convert.timestamp(code.screen().expiresAt()))
                        .build());
    }

    @Override
    public void scanCode(ScanCodeRequest request, StreamObserver<ScanTicket> to) {
        Replies.send(
                to,
                incoming -> screens.scan(incoming.read(), request.getCode()),
                ticket -> ScanTicket.newBuilder()
                        .setTicket(ticket.text())
                        .setBranch(ticket.place().branch())
                        .setArea(ticket.place().area())
                        .setExpireTime(Convert.timestamp(ticket.expiresAt()))
                        .build());
    }

    @Override
    public void arrive(ArriveRequest request, StreamObserver<ArriveResponse> to) {
        Replies.send(
                to,
                incoming -> screens.arrive(incoming.callWithInputHash(request), request.getTicket())
                        .thenApply(result -> result.map(arrived -> arrived.stream()
                                .map(each -> ReservationProtos.forCaller(
                                        each, incoming.read().actor()))
                                .toList())),
                arrived ->
                        ArriveResponse.newBuilder().addAllReservations(arrived).build());
    }

    @Override
    public void reportPassage(ReportPassageRequest request, StreamObserver<ReportPassageResponse> to) {
        Result<Boolean> entered = switch (request.getDirection()) {
            case IN -> Result.ok(true);
            case OUT -> Result.ok(false);
            case DIRECTION_UNSPECIFIED, UNRECOGNIZED -> Convert.badValue("direction", "direction must be IN or OUT");
        };
        Replies.send(
                to,
                incoming -> entered.flatMap(isIn -> Convert.instant("time", request.getTime())
                                .map(time ->
                                        new Gates.PassageReport(request.getCard(), time, request.getNumber(), isIn)))
                        .then(report -> gates.recordPassage(incoming.call(""), request.getKey(), report)),
                effect -> ReportPassageResponse.newBuilder()
                        .setEffect(ReportPassageResponse.Effect.valueOf(effect.name()))
                        .build());
    }

    @Override
    public void openDoor(OpenDoorRequest request, StreamObserver<OpenDoorResponse> to) {
        Replies.send(
                to,
                incoming -> doors.open(incoming.call(""), request.getKey(), request.getCard()),
                reason -> OpenDoorResponse.newBuilder()
                        .setOpen(reason.grantsAccess())
                        .setReason(OpenDoorResponse.Reason.valueOf(reason.name()))
                        .build());
    }

    @Override
    public void getRoomCalendar(GetRoomCalendarRequest request, StreamObserver<HttpBody> to) {
        Replies.send(
                to,
                incoming -> calendars.read(incoming.read(), request.getAddress(), request.getLanguage()),
                file -> HttpBody.newBuilder()
                        .setContentType("text/calendar; charset=utf-8")
                        .setData(ByteString.copyFrom(file))
                        .build());
    }

    @Override
    public void reportEmptySeat(ReportEmptySeatRequest request, StreamObserver<EmptySeatReport> to) {
        var seat = new SeatId(request.getSeatId());
        Replies.send(
                to,
                incoming -> reservations.reportEmpty(incoming.call(""), seat, request.getCode()),
                releaseTime -> EmptySeatReport.newBuilder()
                        .setReleaseTime(Convert.timestamp(releaseTime))
                        .build());
    }

    @Override
    public void getPresenceStatus(GetPresenceStatusRequest request, StreamObserver<PresenceStatus> to) {
        String address = CallContext.current().origin().addressText();
        Replies.send(
                to,
                incoming -> screens.status(incoming.read(), request.getBranch()),
                areas -> PresenceStatus.newBuilder()
                        .setCallerAddress(address)
                        .addAllAreas(areas.stream().map(PresenceApi::toProto).toList())
                        .build());
    }

    private static AreaPresence toProto(Screens.AreaStatus area) {
        var message = AreaPresence.newBuilder()
                .setArea(area.id())
                .setPresence(area.rule().field())
                .setCallerInNetworks(area.isCallerInNetwork());
        area.screenSeenAt().map(Convert::timestamp).ifPresent(message::setScreenTime);
        area.suspendedSince().map(Convert::timestamp).ifPresent(message::setSuspendTime);
        return message.build();
    }

    @Override
    public void getFreeSeats(GetFreeSeatsRequest request, StreamObserver<FreeSeats> to) {
        Replies.send(
                to,
                incoming -> freeSeats.currentCounts(),
                branches -> FreeSeats.newBuilder()
                        .addAllBranches(toProtos(branches))
                        .build());
    }

    private static List<FreePlace> toProtos(List<dlsms.feature.seats.FreeSeats.PlaceCounts> places) {
        return places.stream().map(PresenceApi::toFreePlace).toList();
    }

    private static FreePlace toFreePlace(dlsms.feature.seats.FreeSeats.PlaceCounts place) {
        var message = FreePlace.newBuilder()
                .setId(place.id())
                .setName(place.details().displayName())
                .setSeats(place.seats())
                .setFree(place.free())
                .setOpen(place.open())
                .addAllAreas(toProtos(place.areas()));
        message.putAllNames(place.details().translatedNames());
        NamedFieldCodec.write(PlaceNameField.namesWithField(place.details().translatedNames()), message);
        return message.build();
    }
}
