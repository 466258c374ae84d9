package dlsms.feature.presence;

import com.google.api.HttpBody;
import com.google.protobuf.ByteString;
import dlsms.core.codec.NamedFieldCodec;
import dlsms.core.seat.LocalName;
import dlsms.core.seat.Scope;
import dlsms.core.seat.User;
import dlsms.core.seat.value.SeatId;
import dlsms.feature.account.Access;
import dlsms.feature.account.ApiKeys;
import dlsms.feature.reservations.ReservationMessages;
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
    private final ApiKeys programs;

    public PresenceApi(Gateway gateway, Screens screens, Gates gates, Reservations reservations, Access access) {
        this.gateway = gateway;
        this.screens = screens;
        this.gates = gates;
        this.doors = new Doors(gateway);
        this.roomKeys = new RoomKeys(gateway);
        this.calendars = new RoomCalendars(gateway);
        this.reservations = reservations;
        this.freeSeats = new dlsms.feature.seats.FreeSeats(gateway);
        this.programs = new ApiKeys(access);
    }

    @Override
    public void createDeviceKey(CreateDeviceKeyRequest request, StreamObserver<DeviceKey> to) {
        Instant until = gateway.now().plus(ApiKeys.lifetime(request.getDays())).truncatedTo(ChronoUnit.SECONDS);
        Replies.send(
                to,
                incoming -> kind(request)
                        .then(kind -> kind.belongsToRoom()
                                ? roomKey(incoming, request, kind, until)
                                : placeKey(incoming, request, kind, until)),
                key -> key.setExpireTime(Convert.timestamp(until)).build());
    }

    private CompletableFuture<Result<DeviceKey.Builder>> placeKey(
            CallContext incoming, CreateDeviceKeyRequest request, DeviceKeys.Kind kind, Instant until) {
        return Inputs.check(Inputs.unless(
                        request.getSeatId() == 0, "seat_id", "seat_id is only for a door lock or a calendar"))
                .then(valid -> screens.place(incoming.read(), new Scope(request.getBranch(), request.getArea())))
                .thenCompose(result -> result.then(place -> key(
                        incoming,
                        request,
                        account -> screens.key(new DeviceKeys.Device(kind, account, place, until)))));
    }

    private CompletableFuture<Result<DeviceKey.Builder>> roomKey(
            CallContext incoming, CreateDeviceKeyRequest request, DeviceKeys.Kind kind, Instant until) {
        Call call = incoming.read();
        return roomKeys.room(call, new Scope(request.getBranch(), request.getArea()), request.getSeatId())
                .thenCompose(result -> result.then(room -> key(
                        incoming,
                        request,
                        account -> roomKeys.create(call, new DeviceKeys.RoomDevice(kind, account, room.id(), until)))))
                .thenApply(result -> result.map(
                        key -> kind.isCalendar() ? key.setCalendarPath(RoomCalendars.path(key.getKey())) : key));
    }

    private CompletableFuture<Result<DeviceKey.Builder>> key(
            CallContext incoming, CreateDeviceKeyRequest request, Function<User, String> signer) {
        return incoming.recentSignIn()
                .then(recent -> programs.account(
                        incoming.call(""),
                        incoming.person(),
                        request.getName(),
                        request.getKind().name(),
                        request.getDays()))
                .thenApply(result -> result.map(account ->
                        DeviceKey.newBuilder().setUserId(account.number()).setKey(signer.apply(account))));
    }

    private static Result<DeviceKeys.Kind> kind(CreateDeviceKeyRequest request) {
        return switch (request.getKind()) {
            case SCREEN -> Result.ok(DeviceKeys.Kind.SCREEN);
            case GATE ->
                request.getArea().isEmpty()
                        ? Result.ok(DeviceKeys.Kind.GATE)
                        : Convert.badValue("area", "area must be empty: a gate belongs to a whole branch");
            case DOOR -> Result.ok(DeviceKeys.Kind.DOOR);
            case CALENDAR -> Result.ok(DeviceKeys.Kind.CALENDAR);
            case CALENDAR_WITH_NAMES -> Result.ok(DeviceKeys.Kind.CALENDAR_WITH_NAMES);
            case KIND_UNSPECIFIED, UNRECOGNIZED -> Convert.badValue("kind", "kind must be SCREEN or GATE");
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
                        .setChangeMillis((int) code.left().toMillis())
                        .setKeyExpireTime(Convert.timestamp(code.screen().until()))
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
                        .setExpireTime(Convert.timestamp(ticket.until()))
                        .build());
    }

    @Override
    public void arrive(ArriveRequest request, StreamObserver<ArriveResponse> to) {
        Replies.send(
                to,
                incoming -> screens.arrive(incoming.resolving(request), request.getTicket())
                        .thenApply(result -> result.map(there -> there.stream()
                                .map(each -> ReservationMessages.forCaller(
                                        each, incoming.read().actor()))
                                .toList())),
                there -> ArriveResponse.newBuilder().addAllReservations(there).build());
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
                                .map(time -> new Gates.Report(request.getCard(), time, request.getNumber(), isIn)))
                        .then(report -> gates.pass(incoming.call(""), request.getKey(), report)),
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
                        .setOpen(reason.opens())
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
                release -> EmptySeatReport.newBuilder()
                        .setReleaseTime(Convert.timestamp(release))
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
                        .addAllAreas(areas.stream().map(PresenceApi::message).toList())
                        .build());
    }

    private static AreaPresence message(Screens.Area area) {
        var message = AreaPresence.newBuilder()
                .setArea(area.id())
                .setPresence(area.rule().field())
                .setCallerInNetworks(area.hasCaller());
        area.screenSeen().map(Convert::timestamp).ifPresent(message::setScreenTime);
        area.suspended().map(Convert::timestamp).ifPresent(message::setSuspendTime);
        return message.build();
    }

    @Override
    public void getFreeSeats(GetFreeSeatsRequest request, StreamObserver<FreeSeats> to) {
        Replies.send(
                to,
                incoming -> freeSeats.now(),
                branches -> FreeSeats.newBuilder()
                        .addAllBranches(messages(branches))
                        .build());
    }

    private static List<FreePlace> messages(List<dlsms.feature.seats.FreeSeats.Place> places) {
        return places.stream().map(PresenceApi::freePlace).toList();
    }

    private static FreePlace freePlace(dlsms.feature.seats.FreeSeats.Place place) {
        var message = FreePlace.newBuilder()
                .setId(place.id())
                .setName(place.details().shown())
                .setSeats(place.seats())
                .setFree(place.free())
                .setOpen(place.open())
                .addAllAreas(messages(place.areas()));
        message.putAllNames(place.details().localNames());
        NamedFieldCodec.write(LocalName.fields(place.details().localNames()), message);
        return message.build();
    }
}
