package dlsms.core.model.state;

import dlsms.core.model.AccountAccess;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.AccountHistory;
import dlsms.core.model.AccountSecurity;
import dlsms.core.model.Block;
import dlsms.core.model.BlockCause;
import dlsms.core.model.Groups;
import dlsms.core.model.ImportedDates;
import dlsms.core.model.IssuedKey;
import dlsms.core.model.Loan;
import dlsms.core.model.Offer;
import dlsms.core.model.Ownership;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.StateRecord;
import dlsms.core.model.Stay;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.WaitlistMark;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** Records that set the stored fields of level 7. */
final class PinnedLevelSeven {

    private static final Slot LATER = new Slot(PinnedState.time(2), PinnedState.time(3));

    private PinnedLevelSeven() {}

    static List<StateRecord> records() {
        return List.of(
                userBlockedByImport(),
                userWithAdoptedKey(),
                userWithFormerGroup(),
                quietWindowSeat(),
                quietWindowSeat()
                        .with(ReservationDetails.DEFAULT
                                .withPurpose("Statistics 101")
                                .withReservedByStaff(true)),
                markedEntry(new WaitlistMark.Skipped(PinnedState.time(1), List.of(LATER), true)),
                markedEntry(new WaitlistMark.Turn(PinnedState.time(1), new SeatId(1), LATER)),
                markedEntry(new WaitlistMark.Expired()),
                new Seat(new SeatId(70), "Main", "", false, false, false, "", SeatDetails.DEFAULT)
                        .withLoanEnded(PinnedState.time(1)),
                markedEntry(new WaitlistMark.Expired())
                        .withNotifiedAt(PinnedState.time(0))
                        .with(Optional.of(new Offer(new SeatId(1), LATER, PinnedState.time(1), Offer.Kind.HELD, true))),
                quietWindowSeat()
                        .with(ReservationDetails.DEFAULT.with(Stay.SINGLE_RESERVATION.with(
                                new Stay.UndoableMove(new ReservationId(69), PinnedState.time(2))))),
                userWithGroupsAndBlock(),
                quietWindowSeat()
                        .with(ReservationDetails.DEFAULT.with(
                                new ReservationDetails.EmptyReport(PinnedState.time(1), true, true))),
                usedLoan());
    }

    /** Returns a loan that sets every field. */
    static Loan usedLoan() {
        Loan full = PinnedState.fullLoanRecords().stream()
                .filter(Loan.class::isInstance)
                .map(Loan.class::cast)
                .findFirst()
                .orElseThrow();
        return full.withLastUse(Optional.of(PinnedState.time(2)));
    }

    private static WaitlistEntry markedEntry(WaitlistMark mark) {
        return new WaitlistEntry(
                        new WaitlistId(70),
                        new UserId(70),
                        Optional.empty(),
                        "Main",
                        Optional.empty(),
                        Optional.empty(),
                        PinnedState.time(0),
                        Optional.empty(),
                        Optional.empty(),
                        "")
                .withMark(Optional.of(mark));
    }

    private static Reservation quietWindowSeat() {
        return new Reservation(
                new ReservationId(70),
                new UserId(70),
                new SeatId(1),
                new Slot(PinnedState.time(1), PinnedState.time(2)),
                Reservation.Status.CONFIRMED,
                PinnedState.time(0),
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT.withRequestedFeatures(List.of(SeatFeature.WINDOW, SeatFeature.QUIET)));
    }

    private static User userWithFormerGroup() {
        return new User(new UserId(72), "S72", "Hal", "", Role.STUDENT, Instant.EPOCH, AccountDetails.NEW)
                .with(AccountHistory.NONE.with(new AccountHistory.FormerGroup("bachelor", PinnedState.time(3))));
    }

    private static User userWithGroupsAndBlock() {
        var block = new Block("Noise", Optional.of(PinnedState.time(3)));
        var user = new User(
                new UserId(73),
                "S73",
                "Ida",
                "",
                Role.STUDENT,
                Instant.EPOCH,
                AccountDetails.NEW.with(AccountAccess.NONE.with(block).withAddedGroups(Groups.of("access"))));
        return UserChange.NONE
                .withBlocked(Optional.of(true))
                .withGroups(Optional.of(Groups.of("law", "access")))
                .applyTo(user);
    }

    private static User userWithAdoptedKey() {
        var key = new IssuedKey(IssuedKey.API, new UserId(1), new UserId(2), PinnedState.time(1), PinnedState.time(2));
        return new User(new UserId(71), "api:app", "App", "", Role.STUDENT, Instant.EPOCH, AccountDetails.NEW)
                .with(AccountSecurity.NONE.withKeys(List.of(key)).with(Ownership.VERIFIED));
    }

    private static User userBlockedByImport() {
        AccountDetails details = AccountDetails.NEW.with(AccountAccess.NONE
                .withImportedBlocks(List.of(BlockCause.STATUS))
                .with(new ImportedDates(
                        Optional.of(PinnedState.time(3).atOffset(ZoneOffset.ofHours(-5))),
                        Optional.of(PinnedState.time(2).atOffset(ZoneOffset.ofHours(1))))));
        var user = new User(new UserId(70), "S70", "Gil", "", Role.STUDENT, Instant.EPOCH, details);
        return UserChange.NONE.withBlocked(Optional.of(true)).applyTo(user);
    }
}
