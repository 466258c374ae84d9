package dlsms.core.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import dlsms.core.model.OwnFeatures;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatReport;
import dlsms.core.model.SeatText;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.AddSeat;
import dlsms.wire.command.ChangeSeat;
import dlsms.wire.command.EndSeatReport;
import dlsms.wire.command.ImportSeats;
import dlsms.wire.command.ImportedSeat;
import dlsms.wire.command.SeatClosing;
import dlsms.wire.command.SeatPosition;
import dlsms.wire.command.SeatRecord;
import dlsms.wire.command.SetSeatFeature;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Encodes and decodes seats and the commands that change them. */
public final class SeatCodec {

    private SeatCodec() {}

    static SeatRecord encode(Seat seat) {
        var record = SeatRecord.newBuilder()
                .setId(seat.id().value())
                .setBranch(seat.branch())
                .setArea(seat.area())
                .setHasPower(seat.power())
                .setHasMonitor(seat.monitor())
                .setMaintenance(seat.maintenance())
                .setLabel(seat.label());
        if (!seat.details().equals(SeatDetails.DEFAULT)) {
            record.setDetails(encode(seat.details()));
        }
        return record.build();
    }

    /** Decodes the result of {@link #encodeDetails}. */
    public static SeatDetails decodeDetails(byte[] bytes) throws InvalidProtocolBufferException {
        return decode(dlsms.wire.command.SeatDetails.parseFrom(bytes));
    }

    public static byte[] encodeDetails(SeatDetails details) {
        return encode(details).toByteArray();
    }

    private static dlsms.wire.command.SeatDetails encode(SeatDetails details) {
        var encoded = dlsms.wire.command.SeatDetails.newBuilder()
                .setPeople(details.people()) // stored even if it is the default value
                .setRetired(details.retired());
        details.features().forEach(feature -> encoded.addFeatures(feature.storedName()));
        details.closings().stream().findFirst().map(SeatCodec::encode).ifPresent(encoded::setClosing);
        details.closings().stream().skip(1).map(SeatCodec::encode).forEach(encoded::addMoreClosings);
        details.position().map(SeatCodec::encode).ifPresent(encoded::setPosition);
        NamedFieldCodec.write(details.quantities(), encoded);
        NamedFieldCodec.write(details.texts(), encoded);
        details.lent().forEach(slot -> encoded.addLent(ValueCodec.encode(slot)));
        details.loanEnded().map(Micros::of).ifPresent(encoded::setLoanEnded);
        details.report()
                .ifPresent(report -> encoded.getReportBuilder()
                        .setKind(report.kind().name())
                        .setDescription(report.description())
                        .setPeriod(ValueCodec.encode(report.period())));
        details.report()
                .flatMap(SeatReport::author)
                .ifPresent(author -> encoded.getReportBuilder().setAuthorId(author.value()));
        if (!details.picture().isEmpty()) {
            encoded.setPicture(PictureCodec.encode(details.picture()));
        }
        return encoded.build();
    }

    static Seat decode(SeatRecord seat) {
        return new Seat(
                new SeatId(seat.getId()),
                seat.getBranch(),
                seat.getArea(),
                seat.getHasPower(),
                seat.getHasMonitor(),
                seat.getMaintenance(),
                seat.getLabel(),
                seat.hasDetails() ? decode(seat.getDetails()) : SeatDetails.DEFAULT);
    }

    private static SeatDetails decode(dlsms.wire.command.SeatDetails details) {
        return new SeatDetails(
                details.getFeaturesList().stream().map(SeatCodec::decodeFeature).toList(),
                NamedFieldCodec.readQuantities(details),
                Stream.concat(
                                details.hasClosing() ? Stream.of(details.getClosing()) : Stream.empty(),
                                details.getMoreClosingsList().stream())
                        .map(SeatCodec::decode)
                        .toList(),
                details.hasPosition() ? Optional.of(decode(details.getPosition())) : Optional.empty(),
                details.getRetired(),
                NamedFieldCodec.read(SeatText.values(), details),
                details.getLentList().stream().map(ValueCodec::decode).toList(),
                details.hasReport() ? Optional.of(decode(details.getReport())) : Optional.empty(),
                PictureCodec.decode(details.getPicture()),
                ValueCodec.optionalInstant(details.hasLoanEnded(), details.getLoanEnded()));
    }

    /** @throws CorruptDataException if the name is not that of a feature */
    static SeatFeature decodeFeature(String name) {
        return SeatFeature.ofStoredName(name)
                .orElseThrow(() -> new CorruptDataException("no feature of a seat is called " + name));
    }

    static SetSeatFeature encode(OwnFeatureCommand.SetSeatFeature command) {
        return SetSeatFeature.newBuilder()
                .setFeature(command.feature().storedName())
                .setName(command.names().name())
                .putAllTranslatedNames(command.names().translations())
                .build();
    }

    static LibraryCommand decode(SetSeatFeature command) {
        return new OwnFeatureCommand.SetSeatFeature(
                decodeFeature(command.getFeature()),
                new OwnFeatures.Names(command.getName(), new TreeMap<>(command.getTranslatedNamesMap())));
    }

    private static SeatReport decode(dlsms.wire.command.SeatReport report) {
        return new SeatReport(
                ReservationCodec.decodeProblemKind(report.getKind()),
                ValueCodec.decode(report.getPeriod()),
                report.getDescription(),
                report.hasAuthorId() ? Optional.of(new UserId(report.getAuthorId())) : Optional.empty());
    }

    static SeatClosing encode(SeatDetails.Closure closure) {
        return SeatClosing.newBuilder()
                .setStart(Micros.of(closure.slot().start()))
                .setEnd(Micros.of(closure.slot().end()))
                .setReason(closure.reason())
                .build();
    }

    static SeatDetails.Closure decode(SeatClosing closure) {
        var slot = new Slot(Micros.toInstant(closure.getStart()), Micros.toInstant(closure.getEnd()));
        return new SeatDetails.Closure(slot, closure.getReason());
    }

    static SeatPosition encode(SeatDetails.Position position) {
        return SeatPosition.newBuilder().setX(position.x()).setY(position.y()).build();
    }

    static SeatDetails.Position decode(SeatPosition position) {
        return new SeatDetails.Position(position.getX(), position.getY());
    }

    /** Converts a seat number to an optional id; 0 means no seat. */
    static Optional<SeatId> optionalSeat(int number) {
        return number == 0 ? Optional.empty() : Optional.of(new SeatId(number));
    }

    static AddSeat encode(LibraryCommand.AddSeat command) {
        return AddSeat.newBuilder()
                .setBranch(command.branch())
                .setArea(command.area())
                .setHasPower(command.power())
                .setHasMonitor(command.monitor())
                .setMaintenance(command.maintenance())
                .build();
    }

    static LibraryCommand decode(AddSeat seat) {
        return new LibraryCommand.AddSeat(
                seat.getBranch(), seat.getArea(), seat.getHasPower(), seat.getHasMonitor(), seat.getMaintenance());
    }

    static ChangeSeat encode(LibraryCommand.ChangeSeat command) {
        return encode(command.change())
                .setSeatId(command.seat().value())
                .setCancelReservations(command.whenReserved() == LibraryCommand.WhenReserved.CANCEL)
                .setMoveReservations(command.whenReserved() == LibraryCommand.WhenReserved.MOVE)
                .addAllFurtherSeatIds(
                        command.furtherSeats().stream().map(SeatId::value).toList())
                .build();
    }

    private static ChangeSeat.Builder encode(SeatChange change) {
        var encoded = ChangeSeat.newBuilder();
        change.label().ifPresent(encoded::setLabel);
        change.power().ifPresent(encoded::setHasPower);
        change.monitor().ifPresent(encoded::setHasMonitor);
        change.maintenance().ifPresent(encoded::setMaintenance);
        change.features().forEach((feature, isPresent) -> encoded.putFeatures(feature.storedName(), isPresent));
        NamedFieldCodec.write(change.quantities(), encoded);
        change.closing().map(SeatCodec::encode).ifPresent(encoded::setClosing);
        change.position().map(SeatCodec::encode).ifPresent(encoded::setPosition);
        change.retired().ifPresent(encoded::setRetired);
        change.area().ifPresent(encoded::setArea);
        NamedFieldCodec.write(change.texts(), encoded);
        return encoded;
    }

    static LibraryCommand decode(ChangeSeat command) {
        LibraryCommand.WhenReserved cancelOrRefuse = command.getCancelReservations()
                ? LibraryCommand.WhenReserved.CANCEL
                : LibraryCommand.WhenReserved.REFUSE;
        return new LibraryCommand.ChangeSeat(
                new SeatId(command.getSeatId()),
                decodeChange(command),
                command.getMoveReservations() ? LibraryCommand.WhenReserved.MOVE : cancelOrRefuse,
                command.getFurtherSeatIdsList().stream().map(SeatId::new).toList());
    }

    private static SeatChange decodeChange(ChangeSeat change) {
        SortedMap<SeatFeature, Boolean> features = new TreeMap<>();
        change.getFeaturesMap().forEach((name, isPresent) -> features.put(decodeFeature(name), isPresent));
        return new SeatChange(
                change.hasLabel() ? Optional.of(change.getLabel()) : Optional.empty(),
                change.hasHasPower() ? Optional.of(change.getHasPower()) : Optional.empty(),
                change.hasHasMonitor() ? Optional.of(change.getHasMonitor()) : Optional.empty(),
                change.hasMaintenance() ? Optional.of(change.getMaintenance()) : Optional.empty(),
                features,
                NamedFieldCodec.readQuantities(change),
                change.hasClosing() ? Optional.of(decode(change.getClosing())) : Optional.empty(),
                change.hasPosition() ? Optional.of(decode(change.getPosition())) : Optional.empty(),
                change.hasRetired() ? Optional.of(change.getRetired()) : Optional.empty(),
                change.hasArea() ? Optional.of(change.getArea()) : Optional.empty(),
                NamedFieldCodec.read(SeatText.values(), change));
    }

    static EndSeatReport encode(LibraryCommand.EndSeatReport command) {
        return EndSeatReport.newBuilder()
                .setSeatId(command.seat().value())
                .setCloseForToday(command.closeForToday())
                .build();
    }

    static LibraryCommand decode(EndSeatReport command) {
        return new LibraryCommand.EndSeatReport(new SeatId(command.getSeatId()), command.getCloseForToday());
    }

    static ImportSeats encode(LibraryCommand.ImportSeats command) {
        var list = ImportSeats.newBuilder();
        command.seats()
                .forEach(row -> list.addSeats(ImportedSeat.newBuilder()
                        .setBranch(row.branch())
                        .setArea(row.area())
                        .setChange(encode(row.change())
                                .setSeatId(row.seat().map(SeatId::value).orElse(0)))));
        return list.build();
    }

    static LibraryCommand decode(ImportSeats command) {
        return new LibraryCommand.ImportSeats(command.getSeatsList().stream()
                .map(row -> new LibraryCommand.SeatRow(
                        optionalSeat(row.getChange().getSeatId()),
                        row.getBranch(),
                        row.getArea(),
                        decodeChange(row.getChange())))
                .toList());
    }
}
