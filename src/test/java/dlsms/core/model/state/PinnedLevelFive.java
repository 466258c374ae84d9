package dlsms.core.model.state;

import static dlsms.core.model.state.PinnedState.DAY;
import static dlsms.core.model.state.PinnedState.slot;
import static dlsms.core.model.state.PinnedState.time;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.Offer;
import dlsms.core.model.PeriodUsage;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatReport;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Optional;

/** Records that set the stored fields of level 5. */
final class PinnedLevelFive {

    private static final UserId DANA = new UserId(20);

    private PinnedLevelFive() {}

    static List<StateRecord> records() {
        return List.of(
                dana(),
                offered(20, WaitlistEntry.Kind.KEEPS_POSITION, Offer.Kind.STANDING),
                offered(21, WaitlistEntry.Kind.DISPLACED, Offer.Kind.PASSED_ON),
                reportedSeat());
    }

    private static Seat reportedSeat() {
        return new Seat(new SeatId(20), "Main", "Silent", false, false, false, "S20", SeatDetails.DEFAULT)
                .with(Optional.of(new SeatReport(SeatProblem.Kind.BROKEN, slot(1), "Loose socket", Optional.empty())));
    }

    private static User dana() {
        var user = new User(DANA, "S20", "Dana", "hash", Role.STUDENT, time(0), AccountDetails.NEW);
        var mondays = new PeriodUsage.Bucket(new Scope("Main", "Silent"), Optional.of(DayOfWeek.MONDAY));
        return user.with(user.details()
                .history()
                .with(PeriodUsage.of(mondays, QuotaPeriod.WEEK, DAY, new PeriodUsage.Amount(90, 2))));
    }

    private static WaitlistEntry offered(int id, WaitlistEntry.Kind kind, Offer.Kind offerKind) {
        return new WaitlistEntry(
                new WaitlistId(id),
                DANA,
                Optional.empty(),
                "Main",
                Optional.empty(),
                Optional.empty(),
                time(1),
                Optional.of(time(2)),
                Optional.of(new Offer(new SeatId(1), slot(30), time(3), offerKind)),
                "",
                Optional.empty(),
                kind);
    }
}
