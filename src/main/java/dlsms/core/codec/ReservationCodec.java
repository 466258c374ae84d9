package dlsms.core.codec;

import dlsms.core.seat.ImportSource;
import dlsms.core.seat.Party;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.SeatProblem;
import dlsms.core.seat.Stay;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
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
            source.openUntil().map(Micros::of).ifPresent(encoded::setOpenUntil);
        });
        details.report()
                .ifPresent(
                        report -> record.setReported(Micros.of(report.time())).setReportOpen(report.isOpen()));
        details.stay().start().map(Micros::of).ifPresent(record::setStayStart);
        details.stay().givenBack().map(Micros::of).ifPresent(record::setGivenBack);
        details.stay().resumableUntil().map(Micros::of).ifPresent(record::setResumableUntil);
        details.stay().lastArrival().map(Micros::of).ifPresent(record::setLastArrival);
        details.stay().releasedUntil().map(Micros::of).ifPresent(record::setReleasedUntil);
        record.setContinued(details.stay().continued()).setInterrupted(details.interrupted());
        record.setExtensions(details.extensions()).setNoCheckIn(details.noCheckIn());
        record.setRoomAnswer(details.roomAnswer());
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
                ValueCodec.optional(reservation.hasCheckedIn(), reservation.getCheckedIn()),
                ValueCodec.optional(reservation.hasComeBy(), reservation.getComeBy()),
                details(reservation));
    }

    private static ImportSource decode(dlsms.wire.command.ImportSource source) {
        return new ImportSource(source.getId(), ValueCodec.optional(source.hasOpenUntil(), source.getOpenUntil()));
    }

    private static ReservationDetails details(ReservationRecord record) {
        return new ReservationDetails(
                record.getFirstId() == 0
                        ? Optional.empty()
                        : Optional.of(new ReservationDetails.Origin(
                                new ReservationId(record.getFirstId()), Micros.toInstant(record.getFirstCreated()))),
                PresenceCodec.proof(record.getProof()),
                record.getUncounted(),
                record.hasSource() ? Optional.of(decode(record.getSource())) : Optional.empty(),
                ValueCodec.optional(record.hasReported(), record.getReported())
                        .map(time -> new ReservationDetails.EmptyReport(time, record.getReportOpen())),
                record.hasParty() ? PartyCodec.decode(record.getParty()) : Party.NONE,
                new Stay(
                        ValueCodec.optional(record.hasStayStart(), record.getStayStart()),
                        ValueCodec.optional(record.hasGivenBack(), record.getGivenBack()),
                        ValueCodec.optional(record.hasResumableUntil(), record.getResumableUntil()),
                        record.getContinued(),
                        ValueCodec.optional(record.hasLastArrival(), record.getLastArrival()),
                        ValueCodec.optional(record.hasReleasedUntil(), record.getReleasedUntil())),
                record.getSeriesId() == 0 ? Optional.empty() : Optional.of(new ReservationId(record.getSeriesId())),
                record.getInterrupted(),
                record.getExtensions(),
                record.getNoCheckIn(),
                record.getProblem().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new SeatProblem(
                                problem(record.getProblem()), Micros.toInstant(record.getProblemTime()))),
                record.getRoomAnswer(),
                ValueCodec.optional(record.hasCountedFrom(), record.getCountedFrom()));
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

    static Reserve encode(SeatCommand.Reserve command) {
        var reserve = encode(new SeatCommand.SeatTime(command.seat(), command.slot()))
                .setUserId(command.user().value())
                .setLate(command.late());
        if (!command.party().equals(PartyWish.ALONE)) {
            reserve.setParty(PartyCodec.encode(command.party()));
        }
        return reserve.build();
    }

    private static Reserve.Builder encode(SeatCommand.SeatTime wanted) {
        return Reserve.newBuilder().setSeatId(wanted.seat().value()).setSlot(ValueCodec.encode(wanted.slot()));
    }

    static SeatCommand decode(Reserve command) {
        SeatCommand.SeatTime wanted = seatTime(command);
        return new SeatCommand.Reserve(
                new UserId(command.getUserId()),
                wanted.seat(),
                wanted.slot(),
                command.getLate(),
                PartyCodec.wish(command.getParty()));
    }

    private static SeatCommand.SeatTime seatTime(Reserve wanted) {
        return new SeatCommand.SeatTime(new SeatId(wanted.getSeatId()), ValueCodec.decode(wanted.getSlot()));
    }

    static ReserveSeveral encode(SeatCommand.ReserveSeveral command) {
        var several = ReserveSeveral.newBuilder().setUserId(command.user().value());
        command.wanted().forEach(wanted -> several.addWanted(encode(wanted)));
        if (!command.party().equals(PartyWish.ALONE)) {
            several.setParty(PartyCodec.encode(command.party()));
        }
        return several.build();
    }

    static SeatCommand decode(ReserveSeveral command) {
        return new SeatCommand.ReserveSeveral(
                new UserId(command.getUserId()),
                command.getWantedList().stream().map(ReservationCodec::seatTime).toList(),
                PartyCodec.wish(command.getParty()));
    }

    static dlsms.wire.command.ImportReservations encode(ImportReservations command) {
        var list = dlsms.wire.command.ImportReservations.newBuilder().setComparedUpTo(command.comparedUpTo());
        command.rows().forEach(row -> list.addReservations(encode(row.numbered(0))));
        command.withdrawn().forEach(id -> list.addWithdrawn(id.value()));
        return list.build();
    }

    static SeatCommand decode(dlsms.wire.command.ImportReservations command) {
        return new ImportReservations(
                command.getReservationsList().stream()
                        .map(record -> ImportReservations.Row.of(decode(record)))
                        .toList(),
                command.getComparedUpTo(),
                command.getWithdrawnList().stream().map(ReservationId::new).toList());
    }

    static SitDown encode(SeatCommand.SitDown command) {
        return SitDown.newBuilder()
                .setUserId(command.user().value())
                .setSeatId(command.seat().value())
                .setEnd(Micros.of(command.end()))
                .setProof(PresenceCodec.encode(command.proof()))
                .build();
    }

    static SeatCommand decode(SitDown command) {
        return new SeatCommand.SitDown(
                new UserId(command.getUserId()),
                new SeatId(command.getSeatId()),
                Micros.toInstant(command.getEnd()),
                PresenceCodec.proof(command.getProof()));
    }

    static Undo encode(SeatCommand.Undo command) {
        return Undo.newBuilder()
                .setReservationId(command.reservation().value())
                .setProof(PresenceCodec.encode(command.proof()))
                .build();
    }

    static SeatCommand decode(Undo command) {
        return new SeatCommand.Undo(
                new ReservationId(command.getReservationId()), PresenceCodec.proof(command.getProof()));
    }

    static ReportProblem encode(SeatCommand.ReportProblem command) {
        return ReportProblem.newBuilder()
                .setReservationId(command.reservation().value())
                .setKind(command.kind().name())
                .setProof(PresenceCodec.encode(command.proof()))
                .build();
    }

    static SeatCommand decode(ReportProblem command) {
        return new SeatCommand.ReportProblem(
                new ReservationId(command.getReservationId()),
                problem(command.getKind()),
                PresenceCodec.proof(command.getProof()));
    }

    static SeatProblem.Kind problem(String name) {
        return Stream.of(SeatProblem.Kind.values())
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CorruptDataException("unknown seat problem " + name));
    }

    static ChangeEnd encode(SeatCommand.ChangeEnd command) {
        return ChangeEnd.newBuilder()
                .setReservationId(command.reservation().value())
                .setEnd(Micros.of(command.end()))
                .build();
    }

    static SeatCommand decode(ChangeEnd command) {
        return new SeatCommand.ChangeEnd(
                new ReservationId(command.getReservationId()), Micros.toInstant(command.getEnd()));
    }

    static Move encode(SeatCommand.Move command) {
        var move = Move.newBuilder()
                .setReservationId(command.reservation().value())
                .setSeatId(command.seat().value())
                .setProof(PresenceCodec.encode(command.proof()));
        command.time().map(ValueCodec::encode).ifPresent(move::setTime);
        return move.build();
    }

    static SeatCommand decode(Move command) {
        return new SeatCommand.Move(
                new ReservationId(command.getReservationId()),
                new SeatId(command.getSeatId()),
                PresenceCodec.proof(command.getProof()),
                command.hasTime() ? Optional.of(ValueCodec.decode(command.getTime())) : Optional.empty());
    }
}
