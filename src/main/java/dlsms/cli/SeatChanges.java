package dlsms.cli;

import com.google.protobuf.Timestamp;
import dlsms.core.model.SeatFeature;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.SeatClosing;
import dlsms.wire.v1.SeatPosition;
import dlsms.wire.v1.UpdateSeatRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** The options of {@code seat change}. */
final class SeatChanges {

    private static final Set<String> FEATURES = new TreeSet<>(SeatFeature.BUILT_IN_IDS);

    @Option(names = "--label", paramLabel = "TEXT", description = "the label on the desk")
    private String label;

    @Option(names = "--area", paramLabel = "NAME", description = "move the seat to another area of its branch")
    private String area;

    @Option(names = "--with", paramLabel = "FEATURE", split = ",", description = "add features, such as quiet,window")
    private List<String> featuresToAdd = new ArrayList<>();

    @Option(names = "--without", paramLabel = "FEATURE", split = ",", description = "remove features")
    private List<String> featuresToRemove = new ArrayList<>();

    @Option(names = "--people", paramLabel = "N", description = "number of people that the seat is for")
    private Integer people;

    @Option(
            names = "--note",
            paramLabel = "TEXT",
            description = "a note that users see before they reserve; empty for none")
    private String note;

    @Option(
            names = "--position",
            paramLabel = "X,Y",
            split = ",",
            description = "position on the floor plan from the left and the top, each 1 to 10000; 0,0"
                    + " removes it from the plan")
    private List<Integer> position = new ArrayList<>();

    @Option(names = "--close", description = "close the seat, so that it can't be reserved")
    private boolean close;

    @Option(names = "--open", description = "reopen the seat")
    private boolean open;

    @Option(
            names = "--retire",
            description = "retire the seat, so that it appears only in the history; --open restores it")
    private boolean retire;

    @Option(
            names = "--closed-from",
            paramLabel = "TIME",
            converter = TimeText.class,
            description = "start of a closure; without --closed-until, it lasts until further notice")
    private Timestamp from;

    @Option(
            names = "--closed-until",
            paramLabel = "TIME",
            converter = TimeText.class,
            description = "end of the closure; requires --closed-from")
    private Timestamp until;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "the reason shown to users who have reserved the seat")
    private String reason;

    @Option(
            names = "--cancel-reservations",
            description = "move nobody, and shorten or cancel all reservations during the closure")
    private boolean cancelReservations;

    @Option(
            names = "--move-reservations",
            description = "close even if some reservations can't move to a similar seat, and shorten or cancel those")
    private boolean moveReservations;

    UpdateSeatRequest toRequest(int seat) {
        var request = UpdateSeatRequest.newBuilder()
                .setSeatId(seat)
                .setCancelReservations(cancelReservations)
                .setMoveReservations(moveReservations)
                .setReason(reason);
        Optional.ofNullable(label).ifPresent(request::setLabel);
        Optional.ofNullable(people).ifPresent(request::setPeople);
        Optional.ofNullable(area).ifPresent(request::setArea);
        Optional.ofNullable(note).ifPresent(request::setNote);
        featuresToAdd.forEach(feature -> setFeature(request, feature, true));
        featuresToRemove.forEach(feature -> setFeature(request, feature, false));
        if (!position.isEmpty()) {
            if (position.size() != 2) {
                throw new FatalCondition(ExitCode.USAGE, "--position is two numbers, such as 2500,4000");
            }
            request.setPosition(
                    SeatPosition.newBuilder().setX(position.getFirst()).setY(position.getLast()));
        }
        if (close || open) {
            request.setClosed(close);
        }
        if (retire) {
            request.setRetired(true);
        }
        if (open) {
            request.setRetired(false).setClosing(SeatClosing.getDefaultInstance());
        }
        if (from != null || until != null) {
            if (from == null) {
                throw new FatalCondition(ExitCode.USAGE, "--closed-until needs --closed-from");
            }
            var closure = SeatClosing.newBuilder().setStartTime(from).setReason(reason);
            Optional.ofNullable(until).ifPresent(closure::setEndTime);
            request.setClosing(closure);
        }
        return request.build();
    }

    private static void setFeature(UpdateSeatRequest.Builder request, String feature, boolean isPresent) {
        if (FEATURES.contains(feature)) {
            request.setField(UpdateSeatRequest.getDescriptor().findFieldByName(feature), isPresent);
        } else if (SeatFeature.isWellFormed(feature)) {
            request.putOwnFeatures(feature, isPresent);
        } else {
            throw new FatalCondition(
                    ExitCode.USAGE,
                    "'" + feature + "' is none of " + String.join(", ", FEATURES)
                            + ", or the ids that 'dlsms seat features' lists");
        }
    }
}
