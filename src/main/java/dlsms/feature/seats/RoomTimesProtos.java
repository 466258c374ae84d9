package dlsms.feature.seats;

import dlsms.core.model.SeatFeature;
import dlsms.core.model.value.Slot;
import dlsms.feature.settings.LibraryApi;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.BranchRoomTimes;
import dlsms.wire.v1.FreeRoom;
import dlsms.wire.v1.OpenPeriod;
import dlsms.wire.v1.RoomTimes;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts the public free times of rooms to API messages. */
final class RoomTimesProtos {

    private RoomTimesProtos() {}

    static RoomTimes toProto(PublicRoomTimes.Library library) {
        var message = RoomTimes.newBuilder()
                .setLibrary(LibraryApi.library(library.details()).toBuilder().clearLogo())
                .addAllPublicNotices(LibraryApi.publicNotices(library.notices()));
        library.branches().forEach(branch -> message.addBranches(toProto(branch)));
        Set<String> shownFeatures = library.branches().stream()
                .flatMap(branch -> branch.rooms().stream())
                .flatMap(room -> room.seat().features().stream())
                .collect(Collectors.toSet());
        LibraryApi.seatFeatures(library.details()).stream()
                .filter(feature -> shownFeatures.contains(feature.getId()))
                .forEach(message::addSeatFeatures);
        return message.build();
    }

    private static BranchRoomTimes toProto(PublicRoomTimes.Branch branch) {
        var message = BranchRoomTimes.newBuilder()
                .setId(branch.details().scope().branch())
                .setName(branch.details().displayName())
                .putAllNames(branch.details().translatedNames())
                .setTimeZone(branch.timeZone());
        branch.days().forEach(day -> message.addDays(day.toString()));
        branch.openPeriods().forEach(open -> message.addOpenPeriods(toProto(open)));
        branch.rooms().forEach(room -> message.addRooms(toProto(room)));
        return message.build();
    }

    private static FreeRoom toProto(PublicRoomTimes.Room room) {
        var message = FreeRoom.newBuilder()
                .setId(room.seat().number())
                .setLabel(room.seat().displayName())
                .setPeople(room.seat().details().people());
        room.seat().features().stream()
                .filter(feature -> !feature.equals(SeatFeature.GROUP_ROOM.fieldName()))
                .forEach(message::addFeatures);
        room.closedPeriods().forEach(closed -> message.addClosedPeriods(toProto(closed)));
        room.restrictedDays().forEach(day -> message.addRestrictedDays(day.toString()));
        room.freePeriods()
                .forEach(free -> message.addFreePeriodsBuilder()
                        .setStartTime(Convert.timestamp(free.start()))
                        .setEndTime(Convert.timestamp(free.end())));
        return message.build();
    }

    private static OpenPeriod toProto(Slot period) {
        return OpenPeriod.newBuilder()
                .setStartTime(Convert.timestamp(period.start()))
                .setEndTime(Convert.timestamp(period.end()))
                .build();
    }
}
