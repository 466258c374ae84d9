package dlsms.core.codec;

import dlsms.core.seat.AccountHistory;
import dlsms.core.seat.AccountLife;
import dlsms.core.seat.Charge;
import dlsms.core.seat.DrawPriority;
import dlsms.core.seat.LimitPeriod;
import dlsms.core.seat.Penalties;
import dlsms.core.seat.PeriodUse;
import dlsms.core.seat.Scope;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.wire.command.AreaUse;
import dlsms.wire.command.LocalPenalties;
import dlsms.wire.command.Standing;
import dlsms.wire.command.WeekUse;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and decodes a user's history, which is part of the account record. */
final class HistoryCodec {

    private HistoryCodec() {}

    static void write(AccountHistory history, Standing.Builder record) {
        for (PeriodUse use : history.uses()) {
            switch (use.period()) {
                case WEEK -> {
                    if (record.hasWeek()) {
                        record.addMoreWeeks(encodeWeek(use));
                    } else {
                        record.setWeek(encodeWeek(use));
                    }
                }
                case MONTH -> record.addMonths(encode(use));
                case TERM -> record.addTerms(encode(use));
            }
        }
        history.pauses().forEach(pause -> record.addPauses(ValueCodec.encode(pause)));
        history.pausedFor().forEach(start -> record.addPausedFor(Micros.of(start)));
        history.passage().map(PresenceCodec::encode).ifPresent(record::setPassage);
        history.life().used().map(Micros::of).ifPresent(record::setUsed);
        history.life().ends().map(Micros::of).ifPresent(record::setEnds);
        record.setEndedByStaff(history.life().endedByStaff());
        history.localPenalties().forEach(each -> record.addLocalPenalties(encode(each)));
        write(history.drawPriority(), record);
        history.problemReports().forEach(time -> record.addProblemReports(Micros.of(time)));
        history.missedMeetings()
                .forEach(each -> record.addMissedMeetingsBuilder()
                        .setReservationId(each.id().value())
                        .setEnd(Micros.of(each.end())));
        history.charges().forEach(each -> record.addCharges(encode(each)));
    }

    private static void write(DrawPriority priority, Standing.Builder record) {
        record.setDrawLosses(priority.losses()).setAccessibleDrawLosses(priority.accessibleLosses());
        priority.spent()
                .forEach(each -> record.addSpentPrioritiesBuilder()
                        .setStayId(each.stay().value())
                        .setLosses(each.losses())
                        .setAccessibleLosses(each.accessibleLosses())
                        .setReturned(each.isReturned()));
    }

    private static LocalPenalties encode(Penalties penalties) {
        var record = LocalPenalties.newBuilder().setPlace(PresenceCodec.encode(penalties.place()));
        penalties.noShows().forEach(start -> record.addNoShows(Micros.of(start)));
        penalties.pausedUntil().map(Micros::of).ifPresent(record::setPausedUntil);
        penalties.pauses().forEach(pause -> record.addPauses(ValueCodec.encode(pause)));
        penalties.pausedFor().forEach(start -> record.addPausedFor(Micros.of(start)));
        return record.build();
    }

    private static Penalties decode(LocalPenalties record) {
        return new Penalties(
                PresenceCodec.decode(record.getPlace()),
                record.getNoShowsList().stream().map(Micros::toInstant).toList(),
                ValueCodec.optional(record.hasPausedUntil(), record.getPausedUntil()),
                record.getPausesList().stream().map(ValueCodec::decode).toList(),
                record.getPausedForList().stream().map(Micros::toInstant).toList());
    }

    private static dlsms.wire.command.Charge encode(Charge charge) {
        return dlsms.wire.command.Charge.newBuilder()
                .setStayId(charge.stay().value())
                .setSeatId(charge.seat().value())
                .setSlot(ValueCodec.encode(charge.slot()))
                .setAsGuest(charge.asGuest())
                .setInterrupted(charge.interrupted())
                .setCountsUntil(Micros.of(charge.countsUntil()))
                .build();
    }

    private static Charge decode(dlsms.wire.command.Charge record) {
        return new Charge(
                new ReservationId(record.getStayId()),
                new SeatId(record.getSeatId()),
                ValueCodec.decode(record.getSlot()),
                record.getAsGuest(),
                record.getInterrupted(),
                Micros.toInstant(record.getCountsUntil()));
    }

    private static WeekUse encodeWeek(PeriodUse use) {
        return WeekUse.newBuilder()
                .setMonday(use.first().toEpochDay())
                .setMinutes(use.somewhere().minutes())
                .setReservations(use.somewhere().reservations())
                .addAllAreas(areas(use))
                .build();
    }

    private static PeriodUse decode(WeekUse week) {
        var somewhere = new PeriodUse.Amount(week.getMinutes(), week.getReservations());
        return new PeriodUse(
                LimitPeriod.WEEK, LocalDate.ofEpochDay(week.getMonday()), somewhere, areas(week.getAreasList()));
    }

    private static dlsms.wire.command.PeriodUse encode(PeriodUse use) {
        return dlsms.wire.command.PeriodUse.newBuilder()
                .setFirstDay(use.first().toEpochDay())
                .addAllAreas(areas(use))
                .build();
    }

    private static List<AreaUse> areas(PeriodUse use) {
        return use.areas().entrySet().stream()
                .map(each -> AreaUse.newBuilder()
                        .setBranch(each.getKey().branch())
                        .setArea(each.getKey().area())
                        .setMinutes(each.getValue().minutes())
                        .setReservations(each.getValue().reservations())
                        .build())
                .toList();
    }

    static AccountHistory read(Standing record) {
        List<PeriodUse> uses = new ArrayList<>();
        if (record.hasWeek()) {
            uses.add(decode(record.getWeek()));
        }
        record.getMoreWeeksList().forEach(week -> uses.add(decode(week)));
        record.getMonthsList().forEach(month -> uses.add(decode(LimitPeriod.MONTH, month)));
        record.getTermsList().forEach(term -> uses.add(decode(LimitPeriod.TERM, term)));
        return new AccountHistory(
                uses,
                record.getPausesList().stream().map(ValueCodec::decode).toList(),
                record.getPausedForList().stream().map(Micros::toInstant).toList(),
                record.hasPassage() ? Optional.of(PresenceCodec.decode(record.getPassage())) : Optional.empty(),
                life(record),
                record.getLocalPenaltiesList().stream()
                        .map(HistoryCodec::decode)
                        .toList(),
                record.getChargesList().stream().map(HistoryCodec::decode).toList(),
                drawPriority(record),
                record.getProblemReportsList().stream().map(Micros::toInstant).toList(),
                record.getMissedMeetingsList().stream()
                        .map(each -> new AccountHistory.MissedMeeting(
                                new ReservationId(each.getReservationId()), Micros.toInstant(each.getEnd())))
                        .toList());
    }

    private static DrawPriority drawPriority(Standing record) {
        return new DrawPriority(
                record.getDrawLosses(),
                record.getAccessibleDrawLosses(),
                record.getSpentPrioritiesList().stream()
                        .map(each -> new DrawPriority.Spent(
                                new ReservationId(each.getStayId()),
                                each.getLosses(),
                                each.getAccessibleLosses(),
                                each.getReturned()))
                        .toList());
    }

    private static AccountLife life(Standing record) {
        return record.hasUsed() || record.hasEnds()
                ? new AccountLife(
                        ValueCodec.optional(record.hasUsed(), record.getUsed()),
                        ValueCodec.optional(record.hasEnds(), record.getEnds()),
                        record.getEndedByStaff())
                : AccountLife.UNKNOWN;
    }

    private static PeriodUse decode(LimitPeriod period, dlsms.wire.command.PeriodUse record) {
        return new PeriodUse(
                period,
                LocalDate.ofEpochDay(record.getFirstDay()),
                PeriodUse.Amount.NONE,
                areas(record.getAreasList()));
    }

    private static SortedMap<Scope, PeriodUse.Amount> areas(List<AreaUse> records) {
        var areas = new TreeMap<Scope, PeriodUse.Amount>();
        records.forEach(each -> areas.put(
                new Scope(each.getBranch(), each.getArea()),
                new PeriodUse.Amount(each.getMinutes(), each.getReservations())));
        return areas;
    }
}
