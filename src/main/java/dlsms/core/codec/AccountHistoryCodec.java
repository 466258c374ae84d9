package dlsms.core.codec;

import dlsms.core.model.AccountHistory;
import dlsms.core.model.AccountLifecycle;
import dlsms.core.model.DrawPriority;
import dlsms.core.model.Penalties;
import dlsms.core.model.PeriodUsage;
import dlsms.core.model.QuotaCharge;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.Scope;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.wire.command.AreaUse;
import dlsms.wire.command.LocalPenalties;
import dlsms.wire.command.Standing;
import dlsms.wire.command.WeekUse;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and decodes a user's history, which is part of the account record. */
final class AccountHistoryCodec {

    private AccountHistoryCodec() {}

    static void write(AccountHistory history, Standing.Builder record) {
        for (PeriodUsage usage : history.uses()) {
            switch (usage.period()) {
                case WEEK -> {
                    if (record.hasWeek()) {
                        record.addMoreWeeks(encodeWeek(usage));
                    } else {
                        record.setWeek(encodeWeek(usage));
                    }
                }
                case MONTH -> record.addMonths(encode(usage));
                case TERM -> record.addTerms(encode(usage));
            }
        }
        history.pauses().forEach(suspension -> record.addPauses(ValueCodec.encode(suspension)));
        history.suspensionCauses().forEach(start -> record.addPausedFor(Micros.of(start)));
        history.passage().map(PresenceCodec::encode).ifPresent(record::setPassage);
        history.lifecycle().lastUsed().map(Micros::of).ifPresent(record::setUsed);
        history.lifecycle().expiresAt().map(Micros::of).ifPresent(record::setEnds);
        record.setEndedByStaff(history.lifecycle().endedByStaff());
        history.localPenalties().forEach(each -> record.addLocalPenalties(encode(each)));
        write(history.drawPriority(), record);
        history.problemReportTimes().forEach(time -> record.addProblemReports(Micros.of(time)));
        history.missedMeetings()
                .forEach(each -> record.addMissedMeetingsBuilder()
                        .setReservationId(each.id().value())
                        .setEnd(Micros.of(each.end())));
        history.formerGroups()
                .forEach(each ->
                        record.addFormerGroupsBuilder().setGroup(each.group()).setUntil(Micros.of(each.until())));
        history.charges().forEach(each -> record.addCharges(encode(each)));
    }

    private static void write(DrawPriority priority, Standing.Builder record) {
        record.setDrawLosses(priority.losses()).setAccessibleDrawLosses(priority.accessibleLosses());
        priority.spent()
                .forEach(each -> record.addSpentPrioritiesBuilder()
                        .setStayId(each.stay().value())
                        .setLosses(each.losses())
                        .setAccessibleLosses(each.accessibleLosses())
                        .setReturned(each.isRefunded()));
    }

    private static LocalPenalties encode(Penalties penalties) {
        var record = LocalPenalties.newBuilder().setPlace(PresenceCodec.encode(penalties.place()));
        penalties.noShows().forEach(start -> record.addNoShows(Micros.of(start)));
        penalties.pausedUntil().map(Micros::of).ifPresent(record::setPausedUntil);
        penalties.pauses().forEach(suspension -> record.addPauses(ValueCodec.encode(suspension)));
        penalties.suspensionCauses().forEach(start -> record.addPausedFor(Micros.of(start)));
        return record.build();
    }

    private static Penalties decode(LocalPenalties record) {
        return new Penalties(
                PresenceCodec.decode(record.getPlace()),
                record.getNoShowsList().stream().map(Micros::toInstant).toList(),
                ValueCodec.optionalInstant(record.hasPausedUntil(), record.getPausedUntil()),
                record.getPausesList().stream().map(ValueCodec::decode).toList(),
                record.getPausedForList().stream().map(Micros::toInstant).toList());
    }

    private static dlsms.wire.command.Charge encode(QuotaCharge charge) {
        return dlsms.wire.command.Charge.newBuilder()
                .setStayId(charge.stay().value())
                .setSeatId(charge.seat().value())
                .setSlot(ValueCodec.encode(charge.slot()))
                .setAsGuest(charge.asGuest())
                .setInterrupted(charge.interrupted())
                .setCountsUntil(Micros.of(charge.countsUntil()))
                .build();
    }

    private static QuotaCharge decode(dlsms.wire.command.Charge record) {
        return new QuotaCharge(
                new ReservationId(record.getStayId()),
                new SeatId(record.getSeatId()),
                ValueCodec.decode(record.getSlot()),
                record.getAsGuest(),
                record.getInterrupted(),
                Micros.toInstant(record.getCountsUntil()));
    }

    private static WeekUse encodeWeek(PeriodUsage usage) {
        return WeekUse.newBuilder()
                .setMonday(usage.firstDay().toEpochDay())
                .setMinutes(usage.unattributed().minutes())
                .setReservations(usage.unattributed().reservations())
                .addAllAreas(convertAreas(usage))
                .build();
    }

    private static PeriodUsage decode(WeekUse week) {
        var unattributed = new PeriodUsage.Amount(week.getMinutes(), week.getReservations());
        return new PeriodUsage(
                QuotaPeriod.WEEK,
                LocalDate.ofEpochDay(week.getMonday()),
                unattributed,
                convertAreas(week.getAreasList()));
    }

    private static dlsms.wire.command.PeriodUse encode(PeriodUsage usage) {
        return dlsms.wire.command.PeriodUse.newBuilder()
                .setFirstDay(usage.firstDay().toEpochDay())
                .addAllAreas(convertAreas(usage))
                .build();
    }

    private static List<AreaUse> convertAreas(PeriodUsage usage) {
        return usage.buckets().entrySet().stream()
                .map(each -> AreaUse.newBuilder()
                        .setBranch(each.getKey().area().branch())
                        .setArea(each.getKey().area().area())
                        .setWeekday(each.getKey().weekdayNumber())
                        .setMinutes(each.getValue().minutes())
                        .setReservations(each.getValue().reservations())
                        .build())
                .toList();
    }

    static AccountHistory read(Standing record) {
        List<PeriodUsage> usages = new ArrayList<>();
        if (record.hasWeek()) {
            usages.add(decode(record.getWeek()));
        }
        record.getMoreWeeksList().forEach(week -> usages.add(decode(week)));
        record.getMonthsList().forEach(month -> usages.add(decode(QuotaPeriod.MONTH, month)));
        record.getTermsList().forEach(term -> usages.add(decode(QuotaPeriod.TERM, term)));
        return new AccountHistory(
                usages,
                record.getPausesList().stream().map(ValueCodec::decode).toList(),
                record.getPausedForList().stream().map(Micros::toInstant).toList(),
                record.hasPassage() ? Optional.of(PresenceCodec.decode(record.getPassage())) : Optional.empty(),
                decodeLifecycle(record),
                record.getLocalPenaltiesList().stream()
                        .map(AccountHistoryCodec::decode)
                        .toList(),
                record.getChargesList().stream()
                        .map(AccountHistoryCodec::decode)
                        .toList(),
                decodeDrawPriority(record),
                record.getProblemReportsList().stream().map(Micros::toInstant).toList(),
                record.getMissedMeetingsList().stream()
                        .map(each -> new AccountHistory.MissedMeeting(
                                new ReservationId(each.getReservationId()), Micros.toInstant(each.getEnd())))
                        .toList(),
                record.getFormerGroupsList().stream()
                        .map(each -> new AccountHistory.FormerGroup(each.getGroup(), Micros.toInstant(each.getUntil())))
                        .toList());
    }

    private static DrawPriority decodeDrawPriority(Standing record) {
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

    private static AccountLifecycle decodeLifecycle(Standing record) {
        return record.hasUsed() || record.hasEnds()
                ? new AccountLifecycle(
                        ValueCodec.optionalInstant(record.hasUsed(), record.getUsed()),
                        ValueCodec.optionalInstant(record.hasEnds(), record.getEnds()),
                        record.getEndedByStaff())
                : AccountLifecycle.UNKNOWN;
    }

    private static PeriodUsage decode(QuotaPeriod period, dlsms.wire.command.PeriodUse record) {
        return new PeriodUsage(
                period,
                LocalDate.ofEpochDay(record.getFirstDay()),
                PeriodUsage.Amount.NONE,
                convertAreas(record.getAreasList()));
    }

    private static SortedMap<PeriodUsage.Bucket, PeriodUsage.Amount> convertAreas(List<AreaUse> records) {
        var areas = new TreeMap<PeriodUsage.Bucket, PeriodUsage.Amount>();
        records.forEach(each -> areas.put(
                new PeriodUsage.Bucket(
                        new Scope(each.getBranch(), each.getArea()),
                        each.getWeekday() == 0 ? Optional.empty() : Optional.of(DayOfWeek.of(each.getWeekday()))),
                new PeriodUsage.Amount(each.getMinutes(), each.getReservations())));
        return areas;
    }
}
