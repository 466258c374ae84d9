package dlsms.core.codec;

import dlsms.core.model.DayTotals;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Scope;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.wire.command.Command;
import dlsms.wire.command.DropNames;
import dlsms.wire.command.Event;
import dlsms.wire.command.KeepNames;
import dlsms.wire.command.RetentionSet;
import dlsms.wire.command.TotalsRecord;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes the commands and events of {@code keep_names_days}, and the daily totals that replace old reservations. */
public final class NameRetentionCodec {

    private NameRetentionCodec() {}

    static void put(Command.Builder target, NameRetentionCommand command) {
        switch (command) {
            case NameRetentionCommand.KeepNames(int days) ->
                target.setKeepNames(KeepNames.newBuilder().setDays(days));
            case NameRetentionCommand.DropNames drop -> {
                DropNames.Builder encoded = encode(drop.before(), drop.reservations(), drop.waitlist());
                drop.users().forEach(user -> encoded.addUserIds(user.value()));
                drop.waits()
                        .forEach(wait -> encoded.addWaitsBuilder()
                                .setSeatId(wait.seat().value())
                                .setTold(Micros.of(wait.notifiedAt()))
                                .setMinutes(wait.minutes()));
                target.setDropNames(encoded);
            }
        }
    }

    private static DropNames.Builder encode(
            Instant before, List<ReservationId> reservations, List<WaitlistId> waitlist) {
        var encoded = DropNames.newBuilder().setBefore(Micros.of(before));
        reservations.forEach(id -> encoded.addReservationIds(id.value()));
        waitlist.forEach(id -> encoded.addWaitlistIds(id.value()));
        return encoded;
    }

    static NameRetentionCommand.DropNames decode(DropNames drop) {
        return new NameRetentionCommand.DropNames(
                Micros.toInstant(drop.getBefore()),
                drop.getReservationIdsList().stream().map(ReservationId::new).toList(),
                drop.getWaitlistIdsList().stream().map(WaitlistId::new).toList(),
                drop.getUserIdsList().stream().map(UserId::new).toList(),
                drop.getWaitsList().stream()
                        .map(wait -> new NameRetentionCommand.Wait(
                                new SeatId(wait.getSeatId()), Micros.toInstant(wait.getTold()), wait.getMinutes()))
                        .toList());
    }

    static String describe(NameRetentionCommand command) {
        return switch (command) {
            case NameRetentionCommand.KeepNames(int days) -> "keep names for " + (days == 0 ? "ever" : days + " days");
            case NameRetentionCommand.DropNames drop ->
                "drop names before " + drop.before() + ", "
                        + drop.reservations().size() + " reservations";
        };
    }

    static void put(Event.Builder target, NameRetentionEvent event) {
        switch (event) {
            case NameRetentionEvent.NamesKept(int before, int days) ->
                target.setNamesKept(
                        RetentionSet.newBuilder().setDaysBefore(before).setDays(days));
            case NameRetentionEvent.NamesDropped dropped ->
                target.setNamesDropped(encode(dropped.before(), dropped.reservations(), dropped.waitlist()));
            case NameRetentionEvent.TotalsAdded added -> throw new IllegalArgumentException("the outbox has no totals");
        }
    }

    static NameRetentionEvent decode(Event event) {
        if (event.hasNamesKept()) {
            return new NameRetentionEvent.NamesKept(
                    event.getNamesKept().getDaysBefore(), event.getNamesKept().getDays());
        }
        NameRetentionCommand.DropNames dropped = decode(event.getNamesDropped());
        return new NameRetentionEvent.NamesDropped(
                dropped.before(), dropped.reservations(), dropped.waitlist(), List.of());
    }

    public static TotalsRecord encode(DayTotals totals) {
        var record = TotalsRecord.newBuilder()
                .setBranch(totals.area().branch())
                .setArea(totals.area().area())
                .setDay(totals.day().toEpochDay());
        totals.figures().forEach((figure, amounts) -> {
            var series = record.addSeriesBuilder().setFigure(figure.number()).addAllAmounts(amounts.values());
            int before = 0;
            for (int key : amounts.keySet()) {
                series.addKeySteps(key - before);
                before = key;
            }
        });
        return record.build();
    }

    /**
     * @throws CorruptDataException if the record contains an unknown {@link Figure}, or a figure with different numbers
     *     of keys and amounts
     */
    public static DayTotals decode(TotalsRecord record) {
        SortedMap<Figure, SortedMap<Integer, Long>> figures = new TreeMap<>();
        for (TotalsRecord.Series series : record.getSeriesList()) {
            Optional<Figure> knownFigure = Figure.of(series.getFigure());
            if (knownFigure.isEmpty() || series.getKeyStepsCount() != series.getAmountsCount()) {
                throw new CorruptDataException("figure " + series.getFigure() + " can't be read");
            }
            Figure figure = knownFigure.get();
            SortedMap<Integer, Long> amounts = new TreeMap<>();
            int key = 0;
            for (int index = 0; index < series.getAmountsCount(); index++) {
                key += series.getKeySteps(index);
                amounts.put(key, series.getAmounts(index));
            }
            figures.put(figure, amounts);
        }
        return new DayTotals(
                new Scope(record.getBranch(), record.getArea()), LocalDate.ofEpochDay(record.getDay()), figures);
    }
}
