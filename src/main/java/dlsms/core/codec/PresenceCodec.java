package dlsms.core.codec;

import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.Arrive;
import dlsms.wire.command.ChangeList;
import dlsms.wire.command.Command;
import dlsms.wire.command.FinishRound;
import dlsms.wire.command.PassGate;
import dlsms.wire.command.Place;
import dlsms.wire.command.ReportEmpty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Encodes and decodes proofs of presence, and the commands of screens, gates and rounds. */
final class PresenceCodec {

    private PresenceCodec() {}

    static String encode(Optional<Proof> proof) {
        return proof.map(Proof::name).orElse("");
    }

    /** @throws CorruptDataException if the proof is unknown */
    static Optional<Proof> decodeProof(String name) {
        return name.isEmpty()
                ? Optional.empty()
                : Optional.of(Stream.of(Proof.values())
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new CorruptDataException("no proof of presence is called " + name)));
    }

    static dlsms.wire.command.Passage encode(Passage passage) {
        return dlsms.wire.command.Passage.newBuilder()
                .setBranch(passage.branch())
                .setTime(Micros.of(passage.time()))
                .setNumber(passage.number())
                .setEntered(passage.entered())
                .build();
    }

    static Passage decode(dlsms.wire.command.Passage record) {
        return new Passage(
                record.getBranch(), Micros.toInstant(record.getTime()), record.getNumber(), record.getEntered());
    }

    static void put(Command.Builder target, PresenceCommand command) {
        switch (command) {
            case PresenceCommand.Arrive(
                    UserId user,
                    Scope place,
                    Instant time,
                    List<ReservationId> recentReservations) ->
                target.setArrive(Arrive.newBuilder()
                        .setUserId(user.value())
                        .setPlace(encode(place))
                        .setTime(Micros.of(time))
                        .addAllRecentReservationIds(encodeIds(recentReservations)));
            case PresenceCommand.PassGate(UserId user, Passage passage, List<ReservationId> recentReservations) ->
                target.setPassGate(PassGate.newBuilder()
                        .setUserId(user.value())
                        .setPassage(encode(passage))
                        .addAllRecentReservationIds(encodeIds(recentReservations)));
            case PresenceCommand.ReportEmpty(SeatId seat, Optional<Proof> proof) ->
                target.setReportEmpty(
                        ReportEmpty.newBuilder().setSeatId(seat.value()).setProof(encode(proof)));
            case PresenceCommand.FinishRound round -> target.setFinishRound(encode(round));
            case PresenceCommand.ClearSeat(SeatId seat) -> target.setClearSeat(seat.value());
            case PresenceCommand.SeeScreen(Scope place) -> target.setSeeScreen(encode(place));
            case PresenceCommand.SuspendPresence(Scope area) -> target.setSuspendPresence(encode(area));
        }
    }

    private static FinishRound encode(PresenceCommand.FinishRound round) {
        var encoded = FinishRound.newBuilder()
                .setArea(encode(round.area()))
                .setStart(Micros.of(round.start()))
                .setSeatCount(round.seatCount())
                .setCheckedInCount(round.checkedInCount())
                .setUnreservedCount(round.unreservedCount());
        round.emptySeats()
                .forEach(seat -> encoded.addEmptySeatsBuilder()
                        .setReservationId(seat.reservation().value())
                        .setTime(Micros.of(seat.time())));
        return encoded.build();
    }

    static Place encode(Scope place) {
        return Place.newBuilder()
                .setBranch(place.branch())
                .setArea(place.area())
                .build();
    }

    static Scope decode(Place place) {
        return new Scope(place.getBranch(), place.getArea());
    }

    private static List<Integer> encodeIds(List<ReservationId> ids) {
        return ids.stream().map(ReservationId::value).toList();
    }

    private static List<ReservationId> decodeIds(List<Integer> numbers) {
        return numbers.stream().map(ReservationId::new).toList();
    }

    static LibraryCommand decode(Arrive command) {
        return new PresenceCommand.Arrive(
                new UserId(command.getUserId()),
                decode(command.getPlace()),
                Micros.toInstant(command.getTime()),
                decodeIds(command.getRecentReservationIdsList()));
    }

    static LibraryCommand decode(PassGate command) {
        return new PresenceCommand.PassGate(
                new UserId(command.getUserId()),
                decode(command.getPassage()),
                decodeIds(command.getRecentReservationIdsList()));
    }

    static LibraryCommand decode(ReportEmpty command) {
        return new PresenceCommand.ReportEmpty(new SeatId(command.getSeatId()), decodeProof(command.getProof()));
    }

    static LibraryCommand decode(FinishRound command) {
        return new PresenceCommand.FinishRound(
                decode(command.getArea()),
                Micros.toInstant(command.getStart()),
                command.getSeatCount(),
                command.getCheckedInCount(),
                command.getEmptySeatsList().stream()
                        .map(seat -> new PresenceCommand.EmptySeat(
                                new ReservationId(seat.getReservationId()), Micros.toInstant(seat.getTime())))
                        .toList(),
                command.getUnreservedCount());
    }

    /** Clears the proofs of presence that the node has added, because they may differ between retries. */
    static void clearProofs(Command.Builder target) {
        if (target.hasCheckIn()) {
            target.getCheckInBuilder().clearProof();
        }
        if (target.hasChangeReservations()) {
            target.getChangeReservationsBuilder()
                    .getChangesBuilderList()
                    .forEach(ChangeList.Change.Builder::clearProof);
        }
        if (target.hasUndo()) {
            target.getUndoBuilder().clearProof();
        }
        if (target.hasSitDown()) {
            target.getSitDownBuilder().clearProof();
        }
        if (target.hasMove()) {
            target.getMoveBuilder().clearProof();
        }
        if (target.hasReportEmpty()) {
            target.getReportEmptyBuilder().clearProof();
        }
        if (target.hasArrive()) {
            target.getArriveBuilder().clearRecentReservationIds();
        }
        if (target.hasPassGate()) {
            target.getPassGateBuilder().clearRecentReservationIds();
        }
    }
}
