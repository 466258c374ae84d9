package dlsms.feature.seats;

import dlsms.feature.settings.LibraryApi;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.BranchRoomTimes;
import dlsms.wire.v1.FreeRoom;
import dlsms.wire.v1.RoomTimes;

/** Converts the public free times of rooms to API messages. */
final class RoomTimesProtos {

    private RoomTimesProtos() {}

    static RoomTimes toProto(PublicRoomTimes.Library library) {
        var message = RoomTimes.newBuilder()
                .setLibrary(LibraryApi.library(library.details()).toBuilder().clearLogo());
        library.branches().forEach(branch -> message.addBranches(toProto(branch)));
        return message.build();
    }

    private static BranchRoomTimes toProto(PublicRoomTimes.Branch branch) {
        var message = BranchRoomTimes.newBuilder()
                .setId(branch.details().scope().branch())
                .setName(branch.details().displayName())
                .putAllNames(branch.details().translatedNames())
                .setTimeZone(branch.timeZone());
        branch.days().forEach(day -> message.addDays(day.toString()));
        branch.rooms().forEach(room -> message.addRooms(toProto(room)));
        return message.build();
    }

    private static FreeRoom toProto(PublicRoomTimes.Room room) {
        var message = FreeRoom.newBuilder()
                .setId(room.seat().number())
                .setLabel(room.seat().displayName())
                .setPeople(room.seat().details().people());
        room.restrictedDays().forEach(day -> message.addRestrictedDays(day.toString()));
        room.freePeriods()
                .forEach(free -> message.addFreePeriodsBuilder()
                        .setStartTime(Convert.timestamp(free.start()))
                        .setEndTime(Convert.timestamp(free.end())));
        return message.build();
    }
}
