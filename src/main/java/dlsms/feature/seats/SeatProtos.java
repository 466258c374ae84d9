package dlsms.feature.seats;

import dlsms.core.codec.NamedFieldCodec;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlaceNameField;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.User;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.Area;
import dlsms.wire.v1.Availability;
import dlsms.wire.v1.Branch;
import dlsms.wire.v1.Seat;
import dlsms.wire.v1.SeatClosing;
import dlsms.wire.v1.SeatPosition;
import dlsms.wire.v1.SeatProblem;
import dlsms.wire.v1.SeatReport;
import dlsms.wire.v1.Taken;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Converts seats, areas and branches to API messages. The id of a branch or an area is its original name. */
public final class SeatProtos {

    static final String POWER = dlsms.core.model.Seat.POWER;
    static final String MONITOR = dlsms.core.model.Seat.MONITOR;

    private SeatProtos() {}

    /** Seats that share a period also share its message. */
    static List<Seat> toSeatProtos(List<Seats.SeatView> views) {
        Map<SeatTimes.TakenPeriod, Taken> periods = new IdentityHashMap<>();
        return views.stream()
                .map(view -> toSeatProto(view, period -> periods.computeIfAbsent(period, SeatProtos::toTakenProto)))
                .toList();
    }

    static Seat toSeatProto(Seats.SeatView view) {
        return toSeatProto(view, SeatProtos::toTakenProto);
    }

    private static Seat toSeatProto(Seats.SeatView view, Function<SeatTimes.TakenPeriod, Taken> toTaken) {
        dlsms.core.model.Seat seat = view.seat();
        SeatTimes times = view.times().orElseThrow();
        var message = Seat.newBuilder()
                .setId(seat.id().value())
                .setBranch(seat.branch())
                .setArea(seat.area())
                .setLabel(seat.label())
                .addAllFeatures(seat.features())
                .setState(state(view))
                .setLent(view.status() == Seats.Status.LENT)
                .setAvailable(view.available())
                .setRetired(seat.details().retired());
        times.currentOrNextClosure(seat.details().closings())
                .map(SeatProtos::toClosingProto)
                .ifPresent(message::setClosing);
        seat.details().closings().forEach(each -> message.addClosings(toClosingProto(each)));
        seat.details()
                .position()
                .ifPresent(position -> message.setPosition(
                        SeatPosition.newBuilder().setX(position.x()).setY(position.y())));
        seat.details().report().map(SeatProtos::toPublicReport).ifPresent(message::setReport);
        if (!seat.details().picture().isEmpty()) {
            message.setPicture(PictureApi.toProto(seat.details().picture()));
        }
        NamedFieldCodec.writeQuantities(seat.details(), message);
        NamedFieldCodec.write(seat.details().texts(), message);
        if (view.available()) {
            times.freeUntil().map(Convert::timestamp).ifPresent(message::setAvailableUntil);
        }
        for (SeatTimes.TakenPeriod taken : times.taken()) {
            if (taken.reason().isTurnover()) {
                message.addTurnovers(toTaken.apply(taken));
            } else {
                message.addTaken(toTaken.apply(taken));
            }
        }
        seat.details()
                .lent()
                .forEach(slot ->
                        message.addLentPeriods(toTakenProto(new SeatTimes.TakenPeriod(slot, SeatTimes.Reason.LENT))));
        times.moreTakenFrom().map(Convert::timestamp).ifPresent(message::setMoreTakenFrom);
        return message.build();
    }

    private static Seat.State state(Seats.SeatView view) {
        return switch (view.status()) {
            case MAINTENANCE, LENT -> Seat.State.CLOSED;
            case OCCUPIED -> Seat.State.OCCUPIED;
            case AVAILABLE -> view.times().orElseThrow().isHeld() ? Seat.State.RESERVED : Seat.State.FREE;
        };
    }

    private static SeatClosing toClosingProto(SeatDetails.Closure closing) {
        var message = SeatClosing.newBuilder()
                .setStartTime(Convert.timestamp(closing.slot().start()))
                .setReason(closing.reason());
        if (!closing.isOpenEnded()) {
            message.setEndTime(Convert.timestamp(closing.slot().end()));
        }
        return message.build();
    }

    static Taken toTakenProto(SeatTimes.TakenPeriod taken) {
        return Taken.newBuilder()
                .setStartTime(Convert.timestamp(taken.slot().start()))
                .setEndTime(Convert.timestamp(taken.slot().end()))
                .setCheckedIn(taken.reason() == SeatTimes.Reason.PRESENT)
                .setOffered(taken.reason() == SeatTimes.Reason.OFFERED)
                .setClosed(taken.reason() == SeatTimes.Reason.CLOSED || taken.reason() == SeatTimes.Reason.LENT)
                .setLent(taken.reason() == SeatTimes.Reason.LENT)
                .setTurnoverBefore(taken.reason() == SeatTimes.Reason.TURNOVER_BEFORE)
                .setTurnoverAfter(taken.reason() == SeatTimes.Reason.TURNOVER_AFTER)
                .build();
    }

    static Availability toAvailabilityProto(Seats.WindowAvailability availability) {
        var message = Availability.newBuilder()
                .setSeatId(availability.seat().id().value())
                .setAvailable(availability.available());
        Stream.concat(availability.conflicts().stream().map(SeatTimes.TakenPeriod::of), availability.blocked().stream())
                .sorted(Comparator.comparing(each -> each.slot().start()))
                .forEach(each -> message.addConflicts(toTakenProto(each)));
        availability.nextFree().map(Convert::timestamp).ifPresent(message::setNextStartTime);
        return message.build();
    }

    public static Branch toBranchProto(Seats.Branch branch, Map<Scope, PlaceDetails> details) {
        var message = Branch.newBuilder()
                .setId(branch.name())
                .setName(branch.name())
                .setSeatCount(branch.seats())
                .putFeatureCounts(POWER, branch.withPower())
                .putFeatureCounts(MONITOR, branch.withMonitor());
        Optional.ofNullable(details.get(new Scope(branch.name(), ""))).ifPresent(placeDetails -> {
            message.setName(placeDetails.displayName()).setContact(placeDetails.contact());
            message.setPublicRoomTimes(placeDetails.hasPublicRoomTimes());
            message.putAllNames(placeDetails.translatedNames());
            NamedFieldCodec.write(PlaceNameField.namesWithField(placeDetails.translatedNames()), message);
        });
        return message.build();
    }

    public static Area area(Scope area, long seatCount, Map<Scope, PlaceDetails> details) {
        var message = Area.newBuilder()
                .setId(area.area())
                .setName(area.area())
                .setBranch(area.branch())
                .setSeatCount((int) seatCount);
        Optional.ofNullable(details.get(area)).ifPresent(placeDetails -> {
            message.setName(placeDetails.displayName())
                    .setFloor(placeDetails.floor())
                    .setContact(placeDetails.contact());
            message.putAllNames(placeDetails.translatedNames());
            NamedFieldCodec.write(PlaceNameField.namesWithField(placeDetails.translatedNames()), message);
            if (!placeDetails.picture().isEmpty()) {
                message.setPicture(PictureApi.toProto(placeDetails.picture()));
            }
            if (!placeDetails.plan().isEmpty()) {
                message.setPlan(FloorPlanProtos.toProto(placeDetails.plan()));
            }
        });
        return message.build();
    }

    static SeatReport toStaffReport(Seats.ReportView view) {
        return toPublicReport(view.report())
                .setDescription(view.report().description())
                .setAuthorName(view.author().map(User::name).orElse(""))
                .build();
    }

    private static SeatReport.Builder toPublicReport(dlsms.core.model.SeatReport report) {
        return SeatReport.newBuilder()
                .setKind(SeatProblem.Kind.valueOf(report.kind().name()))
                .setCreateTime(Convert.timestamp(report.period().start()))
                .setEndTime(Convert.timestamp(report.period().end()));
    }
}
