package dlsms.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountHistory;
import dlsms.core.model.PeriodUsage;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.Scope;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Slot;
import dlsms.wire.command.Standing;
import dlsms.wire.command.WeekUse;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AccountHistoryCodecTest {

    private static final LocalDate MONDAY = LocalDate.of(2026, 12, 21);
    private static final PeriodUsage.Amount AMOUNT = new PeriodUsage.Amount(90, 2);

    private static Standing written(AccountHistory history) {
        var record = Standing.newBuilder();
        AccountHistoryCodec.write(history, record);
        return record.build();
    }

    @Test
    void usageWithoutAnAreaKeepsItsEncoding() {
        var released = Standing.newBuilder()
                .setWeek(WeekUse.newBuilder()
                        .setMonday(MONDAY.toEpochDay())
                        .setMinutes(90)
                        .setReservations(2))
                .build();
        AccountHistory known = AccountHistory.NONE.with(PeriodUsage.unattributed(MONDAY, AMOUNT));

        assertThat(AccountHistoryCodec.read(released)).isEqualTo(known);
        assertThat(written(known)).isEqualTo(released);
    }

    @Test
    void everyFieldSurvivesARoundTrip() {
        Instant now = Instant.parse("2026-12-21T09:00:00Z");
        AccountHistory history = AccountHistory.NONE
                .withSuspensions(List.of(new Slot(now, now.plusSeconds(60))), List.of(now))
                .with(new Passage("Main", now, 7, true));
        for (QuotaPeriod period : QuotaPeriod.ALL) {
            for (String area : List.of("Rooms", "Silent")) {
                var sundays = new PeriodUsage.Bucket(new Scope("Main", area), Optional.of(DayOfWeek.SUNDAY));
                for (var bucket : List.of(sundays, PeriodUsage.Bucket.withoutWeekday(sundays.area()))) {
                    history = history.with(PeriodUsage.of(bucket, period, MONDAY, AMOUNT));
                }
            }
        }

        assertThat(AccountHistoryCodec.read(written(history))).isEqualTo(history);
    }
}
