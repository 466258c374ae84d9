package dlsms.core.codec;

import dlsms.core.model.ImportSource;
import dlsms.core.model.Party;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.Stay;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.ChangeEnd;
import dlsms.wire.command.Move;
import dlsms.wire.command.ReportProblem;
import dlsms.wire.command.ReservationRecord;
import dlsms.wire.command.ReservationStatus;
import dlsms.wire.command.Reserve;
import dlsms.wire.command.ReserveSeveral;
import dlsms.wire.command.SitDown;
import dlsms.wire.command.Undo;
import java.util.Optional;
import java.util.stream.Stream;

/** Encodes and decodes reservations and the commands that change them. */
public final class ReservationCodec {

    private ReservationCodec() {}

    public static ReservationRecord encode(Reservation reservation) {
        var record = ReservationRecord.newBuilder()
                .setId(reservation.id().value())
                .setUserId(reservation.user().value())
                .setSeatId(reservation.seat().value())
                .setSlot(ValueCodec.encode(reservation.slot()))
                .setStatus(encode(reservation.status()))
                .setCreated(Micros.of(reservation.created()));
        reservation.checkedIn().ifPresent(moment -> record.setCheckedIn(Micros.of(moment)));
        reservation.checkInDeadline().ifPresent(moment -> record.setComeBy(Micros.of(moment)));
        reservation
                .details()
                .origin()
                .ifPresent(first -> record.setFirstId(first.id().value()).setFirstCreated(Micros.of(first.created())));
        put(record, reservation.details());
        return record.build();
    }

    private static void put(ReservationRecord.Builder record, ReservationDetails details) {
        record.setProof(PresenceCodec.encode(details.proof())).setUncounted(details.uncounted());
        details.source().ifPresent(source -> {
            var encoded = record.getSourceBuilder().setId(source.id());
            source.originalEnd().map(Micros::of).ifPresent(encoded::setOpenUntil);
        });
        details.emptyReport()
                .ifPresent(report -> record.setReported(Micros.of(report.time()))
                        .setReportOpen(report.isOpen())
                        .setSeatCleared(report.isSeatCleared()));
        details.stay().start().map(Micros::of).ifPresent(record::setStayStart);
        details.stay().relinquishedAt().map(Micros::of).ifPresent(record::setGivenBack);
        details.stay().resumableUntil().map(Micros::of).ifPresent(record::setResumableUntil);
        details.stay().lastArrival().map(Micros::of).ifPresent(record::setLastArrival);
        details.stay().releasedUntil().map(Micros::of).ifPresent(record::setReleasedUntil);
        details.stay().lostUntil().map(Micros::of).ifPresent(record::setLostUntil);
        details.stay()
                .undoableMove()
                .ifPresent(move ->
                        record.setMovedFromId(move.from().value()).setMovedFromEnd(Micros.of(move.plannedEnd())));
        record.setContinued(details.stay().continued()).setInterrupted(details.interrupted());
        record.setExtensions(details.extensions()).setNoCheckIn(details.noCheckIn());
        record.setRoomAnswer(details.roomAnswer());
        record.setPurpose(details.purpose()).setReservedByStaff(details.reservedByStaff());
        details.requestedFeatures().forEach(feature -> record.addRequestedFeatures(feature.storedName()));
        details.countedFrom().map(Micros::of).ifPresent(record::setCountedFrom);
        details.problem()
                .ifPresent(
                        problem -> record.setProblem(problem.kind().name()).setProblemTime(Micros.of(problem.time())));
        details.series().ifPresent(first -> record.setSeriesId(first.value()));
        if (!details.party().equals(Party.NONE)) {
            record.setParty(PartyCodec.encode(details.party()));
        }
    }

    /** @throws CorruptDataException if the status is unknown */
    public static Reservation decode(ReservationRecord reservation) {
        return new Reservation(
                new ReservationId(reservation.getId()),
                new UserId(reservation.getUserId()),
                new SeatId(reservation.getSeatId()),
                ValueCodec.decode(reservation.getSlot()),
                decode(reservation.getStatus()),
                Micros.toInstant(reservation.getCreated()),
                ValueCodec.optionalInstant(reservation.hasCheckedIn(), reservation.getCheckedIn()),
                ValueCodec.optionalInstant(reservation.hasComeBy(), reservation.getComeBy()),
                decodeDetails(reservation));
    }

    private static ImportSource decode(dlsms.wire.command.ImportSource source) {
        return new ImportSource(
                source.getId(), ValueCodec.optionalInstant(source.hasOpenUntil(), source.getOpenUntil()));
    }

    private static Optional<Stay.UndoableMove> decodeUndoableMove(ReservationRecord record) {
        return record.getMovedFromId() == 0
                ? Optional.empty()
                : Optional.of(new Stay.UndoableMove(
                        new ReservationId(record.getMovedFromId()), Micros.toInstant(record.getMovedFromEnd())));
    }

    private static ReservationDetails decodeDetails(ReservationRecord record) {
        return new ReservationDetails(
                record.getFirstId() == 0
                        ? Optional.empty()
                        : Optional.of(new ReservationDetails.Origin(
                                new ReservationId(record.getFirstId()), Micros.toInstant(record.getFirstCreated()))),
                PresenceCodec.decodeProof(record.getProof()),
                record.getUncounted(),
                record.hasSource() ? Optional.of(decode(record.getSource())) : Optional.empty(),
                ValueCodec.optionalInstant(record.hasReported(), record.getReported())
                        .map(time -> new ReservationDetails.EmptyReport(
                                time, record.getReportOpen(), record.getSeatCleared())),
                record.hasParty() ? PartyCodec.decode(record.getParty()) : Party.NONE,
                new Stay(
                        ValueCodec.optionalInstant(record.hasStayStart(), record.getStayStart()),
                        ValueCodec.optionalInstant(record.hasGivenBack(), record.getGivenBack()),
                        ValueCodec.optionalInstant(record.hasResumableUntil(), record.getResumableUntil()),
                        record.getContinued(),
                        ValueCodec.optionalInstant(record.hasLastArrival(), record.getLastArrival()),
                        ValueCodec.optionalInstant(record.hasReleasedUntil(), record.getReleasedUntil()),
                        ValueCodec.optionalInstant(record.hasLostUntil(), record.getLostUntil()),
                        decodeUndoableMove(record)),
                record.getSeriesId() == 0 ? Optional.empty() : Optional.of(new ReservationId(record.getSeriesId())),
                record.getInterrupted(),
                record.getExtensions(),
                record.getNoCheckIn(),
                record.getProblem().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new SeatProblem(
                                decodeProblemKind(record.getProblem()), Micros.toInstant(record.getProblemTime()))),
                record.getRoomAnswer(),
                ValueCodec.optionalInstant(record.hasCountedFrom(), record.getCountedFrom()),
                record.getRequestedFeaturesList().stream()
                        .map(ReservationCodec::decodeRequestedFeature)
                        .toList(),
                record.getPurpose(),
                record.getReservedByStaff());
    }

    private static SeatFeature decodeRequestedFeature(String name) {
        return SeatFeature.ofStoredName(name)
                .filter(SeatFeature.COMFORTS::contains)
                .orElseThrow(() -> new CorruptDataException("unknown requested feature " + name));
    }

    /** The equivalent of {@link Reservation#hasPersonalInput} for an encoded reservation. */
    public static boolean hasPersonalInput(ReservationRecord record) {
        return !record.getRoomAnswer().isEmpty()
                || record.getRequestedFeaturesCount() > 0
                || !record.getPurpose().isEmpty();
    }

    static ReservationStatus encode(Reservation.Status status) {
        return switch (status) {
            case CONFIRMED -> ReservationStatus.CONFIRMED;
            case CHECKED_IN -> ReservationStatus.CHECKED_IN;
            case COMPLETED -> ReservationStatus.COMPLETED;
            case CANCELLED -> ReservationStatus.CANCELLED;
            case NO_SHOW -> ReservationStatus.NO_SHOW;
        };
    }

    /** @throws CorruptDataException if the status is unknown */
    static Reservation.Status decode(ReservationStatus status) {
        return switch (status) {
            case CONFIRMED -> Reservation.Status.CONFIRMED;
            case CHECKED_IN -> Reservation.Status.CHECKED_IN;
            case COMPLETED -> Reservation.Status.COMPLETED;
            case CANCELLED -> Reservation.Status.CANCELLED;
            case NO_SHOW -> Reservation.Status.NO_SHOW;
            case UNRECOGNIZED -> throw new CorruptDataException("a reservation has an unknown status");
        };
    }

    static Reserve encode(LibraryCommand.Reserve command) {
        var reserve = encode(new LibraryCommand.SeatTime(command.seat(), command.slot()))
                .setUserId(command.user().value())
                .setLate(command.late());
        if (!command.party().equals(PartyRequest.ALONE)) {
            reserve.setParty(PartyCodec.encode(command.party()));
        }
        return reserve.build();
    }

    private static Reserve.Builder encode(LibraryCommand.SeatTime item) {
        return Reserve.newBuilder().setSeatId(item.seat().value()).setSlot(ValueCodec.encode(item.slot()));
    }

    static LibraryCommand decode(Reserve command) {
        LibraryCommand.SeatTime item = decodeSeatTime(command);
        return new LibraryCommand.Reserve(
                new UserId(command.getUserId()),
                item.seat(),
                item.slot(),
                command.getLate(),
                PartyCodec.decodeRequest(command.getParty()));
    }

    private static LibraryCommand.SeatTime decodeSeatTime(Reserve item) {
        return new LibraryCommand.SeatTime(new SeatId(item.getSeatId()), ValueCodec.decode(item.getSlot()));
    }

    static ReserveSeveral encode(LibraryCommand.ReserveSeveral command) {
        var several = ReserveSeveral.newBuilder().setUserId(command.user().value());
        command.items().forEach(item -> several.addWanted(encode(item)));
        if (!command.party().equals(PartyRequest.ALONE)) {
            several.setParty(PartyCodec.encode(command.party()));
        }
        return several.build();
    }

    static LibraryCommand decode(ReserveSeveral command) {
        return new LibraryCommand.ReserveSeveral(
                new UserId(command.getUserId()),
                command.getWantedList().stream()
                        .map(ReservationCodec::decodeSeatTime)
                        .toList(),
                PartyCodec.decodeRequest(command.getParty()));
    }

    static dlsms.wire.command.ImportReservations encode(ImportReservations command) {
        var list = dlsms.wire.command.ImportReservations.newBuilder().setComparedUpTo(command.comparedUpTo());
        command.rows().forEach(row -> list.addReservations(encode(row.toReservation(0))));
        command.withdrawn().forEach(id -> list.addWithdrawn(id.value()));
        return list.build();
    }

    static LibraryCommand decode(dlsms.wire.command.ImportReservations command) {
        return new ImportReservations(
                command.getReservationsList().stream()
                        .map(record -> ImportReservations.Row.of(decode(record)))
                        .toList(),
                command.getComparedUpTo(),
                command.getWithdrawnList().stream().map(ReservationId::new).toList());
    }

    static SitDown encode(LibraryCommand.SitDown command) {
        return SitDown.newBuilder()
                .setUserId(command.user().value())
                .setSeatId(command.seat().value())
                .setEnd(Micros.of(command.end()))
                .setProof(PresenceCodec.encode(command.proof()))
                .build();
    }

    static LibraryCommand decode(SitDown command) {
        return new LibraryCommand.SitDown(
                new UserId(command.getUserId()),
                new SeatId(command.getSeatId()),
                Micros.toInstant(command.getEnd()),
                PresenceCodec.decodeProof(command.getProof()));
    }

    static Undo encode(LibraryCommand.Undo command) {
        return Undo.newBuilder()
                .setReservationId(command.reservation().value())
                .setProof(PresenceCodec.encode(command.proof()))
                .build();
    }

    static LibraryCommand decode(Undo command) {
        return new LibraryCommand.Undo(
                new ReservationId(command.getReservationId()), PresenceCodec.decodeProof(command.getProof()));
    }

    static ReportProblem encode(LibraryCommand.ReportProblem command) {
        return ReportProblem.newBuilder()
                .setReservationId(command.reservation().value())
                .setKind(command.kind().name())
                .setDescription(command.description())
                .setProof(PresenceCodec.encode(command.proof()))
                .build();
    }

    static LibraryCommand decode(ReportProblem command) {
        return new LibraryCommand.ReportProblem(
                new ReservationId(command.getReservationId()),
                decodeProblemKind(command.getKind()),
                command.getDescription(),
                PresenceCodec.decodeProof(command.getProof()));
    }

    static SeatProblem.Kind decodeProblemKind(String name) {
        return Stream.of(SeatProblem.Kind.values())
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CorruptDataException("unknown seat problem " + name));
    }

    static ChangeEnd encode(LibraryCommand.ChangeEnd command) {
        return ChangeEnd.newBuilder()
                .setReservationId(command.reservation().value())
                .setEnd(Micros.of(command.end()))
                .build();
    }

    static LibraryCommand decode(ChangeEnd command) {
        return new LibraryCommand.ChangeEnd(
                new ReservationId(command.getReservationId()), Micros.toInstant(command.getEnd()));
    }

    static Move encode(LibraryCommand.Move command) {
        var move = Move.newBuilder()
                .setReservationId(command.reservation().value())
                .setSeatId(command.seat().value())
                .setProof(PresenceCodec.encode(command.proof()));
        command.time().map(ValueCodec::encode).ifPresent(move::setTime);
        return move.build();
    }

    static LibraryCommand decode(Move command) {
        return new LibraryCommand.Move(
                new ReservationId(command.getReservationId()),
                new SeatId(command.getSeatId()),
                PresenceCodec.decodeProof(command.getProof()),
                command.hasTime() ? Optional.of(ValueCodec.decode(command.getTime())) : Optional.empty());
    }
}
