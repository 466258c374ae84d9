package dlsms.feature.presence;

import com.google.api.HttpBody;
import com.google.protobuf.ByteString;
import dlsms.core.codec.NamedFieldCodec;
import dlsms.core.model.PlaceNameField;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.presence.DoorAccess;
import dlsms.feature.account.Access;
import dlsms.feature.account.ApiKeys;
import dlsms.feature.reservations.ReservationProtos;
import dlsms.feature.reservations.Reservations;
import dlsms.feature.reservations.RoomCalendars;
import dlsms.integration.auth.DeviceKeys;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.grpc.CallContext;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.AreaPresence;
import dlsms.wire.v1.ArriveRequest;
import dlsms.wire.v1.ArriveResponse;
import dlsms.wire.v1.CreateDeviceKeyRequest;
import dlsms.wire.v1.Device;
import dlsms.wire.v1.DeviceKey;
import dlsms.wire.v1.EmptySeatReport;
import dlsms.wire.v1.FreePlace;
import dlsms.wire.v1.FreeSeats;
import dlsms.wire.v1.GetFreeSeatsRequest;
import dlsms.wire.v1.GetPresenceStatusRequest;
import dlsms.wire.v1.GetRoomCalendarRequest;
import dlsms.wire.v1.GetScreenCodeRequest;
import dlsms.wire.v1.ListDevicesRequest;
import dlsms.wire.v1.ListDevicesResponse;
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

/** Implements the gRPC service dlsms.v1.PresenceService. */
public final class PresenceApi extends PresenceServiceGrpc.PresenceServiceImplBase {

    private final Gateway gateway;
    private final Screens screens;
    private final Gates gates;
    private final Doors doors;
    private final Devices devices;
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
        this.devices = new Devices(gateway);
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
        Replies.send(to, incoming -> {
            DeviceKeys.Kind kind = parseKind(request);
            DeviceKey.Builder key = kind.belongsToRoom()
                    ? createRoomKey(incoming, request, kind, expiresAt)
                    : createPlaceKey(incoming, request, kind, expiresAt);
            return key.setExpireTime(Convert.timestamp(expiresAt)).build();
        });
    }

    private DeviceKey.Builder createPlaceKey(
            CallContext incoming, CreateDeviceKeyRequest request, DeviceKeys.Kind kind, Instant expiresAt) {
        Inputs.check(
                Inputs.require(request.getSeatId() == 0, "seat_id", "seat_id is only for a door lock or a calendar"));
        Scope place = screens.resolvePlace(incoming.read(), new Scope(request.getBranch(), request.getArea()));
        User account = findOrCreateAccount(incoming, request);
        String key = screens.createKey(new DeviceKeys.Device(kind, account, place, expiresAt));
        return DeviceKey.newBuilder().setUserId(account.number()).setKey(key);
    }

    private DeviceKey.Builder createRoomKey(
            CallContext incoming, CreateDeviceKeyRequest request, DeviceKeys.Kind kind, Instant expiresAt) {
        Call call = incoming.read();
        Seat room = roomKeys.findRoom(call, new Scope(request.getBranch(), request.getArea()), request.getSeatId());
        User account = findOrCreateAccount(incoming, request);
        String key = roomKeys.create(call, new DeviceKeys.RoomDevice(kind, account, room.id(), expiresAt));
        var message = DeviceKey.newBuilder().setUserId(account.number()).setKey(key);
        return kind.isCalendar() ? message.setCalendarPath(RoomCalendars.path(key)) : message;
    }

    private User findOrCreateAccount(CallContext incoming, CreateDeviceKeyRequest request) {
        incoming.requireRecentSignIn();
        return apiKeys.findOrCreateDeviceAccount(
                incoming.call(""),
                incoming.responsibleUser(),
                request.getName(),
                request.getKind().name(),
                request.getDays());
    }

    private static DeviceKeys.Kind parseKind(CreateDeviceKeyRequest request) {
        return switch (request.getKind()) {
            case SCREEN -> DeviceKeys.Kind.SCREEN;
            case GATE -> {
                if (!request.getArea().isEmpty()) {
                    throw Inputs.badValue("area", "area must be empty: a gate belongs to a whole branch");
                }
                yield DeviceKeys.Kind.GATE;
            }
            case DOOR -> DeviceKeys.Kind.DOOR;
            case CALENDAR -> DeviceKeys.Kind.CALENDAR;
            case CALENDAR_WITH_NAMES -> DeviceKeys.Kind.CALENDAR_WITH_NAMES;
            case KIND_UNSPECIFIED, UNRECOGNIZED ->
                throw Inputs.badValue(
                        "kind", "kind must be SCREEN or GATE, or one of DOOR, CALENDAR, CALENDAR_WITH_NAMES");
        };
    }

    @Override
    public void listDevices(ListDevicesRequest request, StreamObserver<ListDevicesResponse> to) {
        Replies.send(
                to,
                incoming -> ListDevicesResponse.newBuilder()
                        .addAllDevices(devices.list(incoming.read()).stream()
                                .map(PresenceApi::toProto)
                                .toList())
                        .build());
    }

    private static Device toProto(Devices.Entry entry) {
        Devices.Device device = entry.device();
        var message = Device.newBuilder()
                .setUserId(device.account().number())
                .setName(device.name())
                .setKind(device.kind())
                .setLastScreen(entry.isLastScreen());
        device.lastUse()
                .ifPresent(use -> message.setSeenTime(Convert.timestamp(use.time()))
                        .setBranch(use.place().branch())
                        .setArea(use.place().area()));
        return message.build();
    }

    @Override
    public void getScreenCode(GetScreenCodeRequest request, StreamObserver<ScreenCode> to) {
        Replies.send(to, incoming -> {
            Screens.Code code = screens.code(incoming.read(), request.getKey());
            return ScreenCode.newBuilder()
                    .setBranch(code.screen().place().branch())
                    .setArea(code.screen().place().area())
                    .setDigits(code.digits())
                    .setScanCode(code.scanCode())
                    .setChangeMillis((int) code.timeUntilChange().toMillis())
                    .setKeyExpireTime(Convert.timestamp(code.screen().expiresAt()))
                    .build();
        });
    }

    @Override
    public void scanCode(ScanCodeRequest request, StreamObserver<ScanTicket> to) {
        Replies.send(to, incoming -> {
            Screens.Ticket ticket = screens.scan(incoming.read(), request.getCode());
            return ScanTicket.newBuilder()
                    .setTicket(ticket.text())
                    .setBranch(ticket.place().branch())
                    .setArea(ticket.place().area())
                    .setExpireTime(Convert.timestamp(ticket.expiresAt()))
                    .build();
        });
    }

    @Override
    public void arrive(ArriveRequest request, StreamObserver<ArriveResponse> to) {
        Replies.send(to, incoming -> {
            Call call = incoming.callWithInputHash(request);
            var response = ArriveResponse.newBuilder();
            for (Reservations.Detail arrived : screens.arrive(call, request.getTicket())) {
                response.addReservations(ReservationProtos.forCaller(arrived, call.actor()));
            }
            return response.build();
        });
    }

    @Override
    public void reportPassage(ReportPassageRequest request, StreamObserver<ReportPassageResponse> to) {
        Replies.send(to, incoming -> {
            boolean entered = switch (request.getDirection()) {
                case IN -> true;
                case OUT -> false;
                case DIRECTION_UNSPECIFIED, UNRECOGNIZED ->
                    throw Inputs.badValue("direction", "direction must be IN or OUT");
            };
            Instant time = Convert.instant("time", request.getTime());
            var report = new Gates.PassageReport(request.getCard(), time, request.getNumber(), entered);
            Gates.Effect effect = gates.recordPassage(incoming.call(""), request.getKey(), report);
            return ReportPassageResponse.newBuilder()
                    .setEffect(ReportPassageResponse.Effect.valueOf(effect.name()))
                    .build();
        });
    }

    @Override
    public void openDoor(OpenDoorRequest request, StreamObserver<OpenDoorResponse> to) {
        Replies.send(to, incoming -> {
            DoorAccess.Reason reason = doors.open(incoming.call(""), request.getKey(), request.getCard());
            return OpenDoorResponse.newBuilder()
                    .setOpen(reason.grantsAccess())
                    .setReason(OpenDoorResponse.Reason.valueOf(reason.name()))
                    .build();
        });
    }

    @Override
    public void getRoomCalendar(GetRoomCalendarRequest request, StreamObserver<HttpBody> to) {
        Replies.send(to, incoming -> {
            byte[] file = calendars.read(incoming.read(), request.getAddress(), request.getLanguage());
            return HttpBody.newBuilder()
                    .setContentType("text/calendar; charset=utf-8")
                    .setData(ByteString.copyFrom(file))
                    .build();
        });
    }

    @Override
    public void reportEmptySeat(ReportEmptySeatRequest request, StreamObserver<EmptySeatReport> to) {
        var seat = new SeatId(request.getSeatId());
        Replies.send(to, incoming -> {
            Instant releaseTime = reservations.reportEmpty(incoming.call(""), seat, request.getCode());
            return EmptySeatReport.newBuilder()
                    .setReleaseTime(Convert.timestamp(releaseTime))
                    .build();
        });
    }

    @Override
    public void getPresenceStatus(GetPresenceStatusRequest request, StreamObserver<PresenceStatus> to) {
        Replies.send(to, incoming -> {
            List<Screens.AreaStatus> areas = screens.status(incoming.read(), request.getBranch());
            return PresenceStatus.newBuilder()
                    .setCallerAddress(incoming.origin().addressText())
                    .addAllAreas(areas.stream().map(PresenceApi::toProto).toList())
                    .build();
        });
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
        Replies.send(to, incoming -> {
            List<FreePlace> branches = toProtos(freeSeats.currentCounts(incoming.read()));
            return FreeSeats.newBuilder().addAllBranches(branches).build();
        });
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
