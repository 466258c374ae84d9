package dlsms.core.seat.command;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Cluster;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.PushSubscription;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Scope;
import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/** What can be asked of the seats. When, is not part of it: the leader's stamp says that. */
public sealed interface SeatCommand {

    /**
     * The level that a cluster must have before the command may be proposed: the first release knows none that has
     * another one than {@link Level#ZERO}.
     */
    default Level since() {
        return Level.ZERO;
    }

    /** The command as a cluster of this level can store it. Leaves out only what nobody asked for by name. */
    default SeatCommand storedAt(Level level) {
        return this;
    }

    /** What came with {@link Level#ONE}. */
    sealed interface SinceOne extends SeatCommand {

        @Override
        default Level since() {
            return Level.ONE;
        }
    }

    /** What came with {@link Level#TWO}. */
    sealed interface SinceTwo extends SinceOne
            permits OwnMessages,
                    MessagingCommand,
                    PresenceCommand,
                    PartyCommand,
                    ImportReservations,
                    NamesCommand,
                    AccountCommand,
                    LendingCommand {

        @Override
        default Level since() {
            return Level.TWO;
        }
    }

    /** Others may not ask for it. */
    interface ForStaff {}

    /** Is about the cluster, not the library: those who run it may ask for it, too. */
    interface ForOperators {}

    /** Is about one reservation. */
    interface OfReservation {
        ReservationId reservation();
    }

    /** Is about one seat. */
    interface OfSeat {
        SeatId seat();
    }

    /** The cluster's first command. */
    record InitializeCluster(Cluster cluster) implements SeatCommand, ForStaff {}

    /** Makes an account. @param passwordHash bcrypt @param staff only staff may ask for that */
    record Register(String studentId, String name, String passwordHash, Role role) implements SeatCommand {}

    /** Adds a seat. @param maintenance nobody can have it */
    record AddSeat(String branch, String area, boolean power, boolean monitor, boolean maintenance)
            implements SeatCommand, ForStaff {}

    /**
     * Makes a seat a user's for a slot.
     *
     * @param late also where the time to check in is over already: so the original system's clients know it
     */
    record Reserve(UserId user, SeatId seat, Slot slot, boolean late, PartyWish party) implements SeatCommand, OfSeat {

        public Reserve(UserId user, SeatId seat, Slot slot, boolean late) {
            this(user, seat, slot, late, PartyWish.ALONE);
        }

        public Reserve(UserId user, SeatId seat, Slot slot) {
            this(user, seat, slot, false);
        }

        @Override
        public Level since() {
            return late || !party.isAlone() ? Level.TWO : Level.ZERO;
        }
    }

    /** The user has come. */
    record CheckIn(ReservationId reservation, Optional<Proof> proof) implements SeatCommand, OfReservation {

        public CheckIn(ReservationId reservation) {
            this(reservation, Optional.empty());
        }

        @Override
        public Level since() {
            return proof.isPresent() ? Level.TWO : Level.ZERO;
        }
    }

    /** The user gives the seat back. */
    record Cancel(ReservationId reservation) implements SeatCommand, OfReservation {}

    /** The user keeps the seat longer, or needs it for a shorter time. @param end the new one */
    record ChangeEnd(ReservationId reservation, Instant end) implements SinceOne, OfReservation {}

    /** The user has another seat for the rest of the time, or a seat at another {@code time}. */
    record Move(ReservationId reservation, SeatId seat, Optional<Proof> proof, Optional<Slot> time)
            implements SinceOne, OfReservation {

        public Move(ReservationId reservation, SeatId seat) {
            this(reservation, seat, Optional.empty(), Optional.empty());
        }

        @Override
        public Level since() {
            return proof.isPresent() || time.isPresent() ? Level.TWO : Level.ONE;
        }
    }

    /** Makes several seats a user's, or one at several times: all of them or none. */
    record ReserveSeveral(UserId user, List<SeatTime> wanted, PartyWish party) implements SinceOne {

        /** The most that can be asked for at once. */
        public static final int MAX = 100;

        public ReserveSeveral {
            wanted = List.copyOf(wanted);
        }

        public ReserveSeveral(UserId user, List<SeatTime> wanted) {
            this(user, wanted, PartyWish.ALONE);
        }

        @Override
        public Level since() {
            return party.isAlone() ? Level.ONE : Level.TWO;
        }
    }

    /** A seat for a slot. */
    record SeatTime(SeatId seat, Slot slot) {}

    /**
     * Waits for a seat or, where none is named, for any of a branch.
     *
     * @param desired absent: any time
     * @param end until then the seat is wanted, from {@code desired} on
     * @param area of the branch; empty: any
     */
    record JoinWaitlist(
            UserId user,
            Optional<SeatId> seat,
            String branch,
            Optional<Instant> desired,
            Optional<Instant> end,
            String area)
            implements SeatCommand {

        public JoinWaitlist(UserId user, Optional<SeatId> seat, String branch, Optional<Instant> desired) {
            this(user, seat, branch, desired, Optional.empty());
        }

        public JoinWaitlist(
                UserId user, Optional<SeatId> seat, String branch, Optional<Instant> desired, Optional<Instant> end) {
            this(user, seat, branch, desired, end, "");
        }

        @Override
        public Level since() {
            if (!area.isEmpty()) {
                return Level.TWO;
            }
            return end.isPresent() ? Level.ONE : Level.ZERO;
        }
    }

    /** Waits no longer. */
    record LeaveWaitlist(WaitlistId entry) implements SeatCommand {}

    /** Tells the oldest fitting waiter that a seat is free. @param message empty: the usual text */
    record Notify(SeatId seat, String message) implements SeatCommand, OfSeat, ForStaff {}

    /** The operator's probe: changes nothing, is answered with its place in the log. */
    record Operation(String text, String sourceId) implements SeatCommand, ForOperators {}

    /** Says how long what is over is kept. @param days 0: for ever */
    record SetRetention(int days) implements SeatCommand, ForOperators {}

    /** Whatever has been over for longer than it is kept is dropped, some at a time. */
    record DropHistory() implements SeatCommand, ForStaff {}

    /**
     * All members know {@code level}: it is the cluster's from here on.
     *
     * @param asOf the entry up to which the leader knew that no operator holds the upgrade
     */
    record RaiseLevel(Level level, long asOf) implements SeatCommand, ForStaff {}

    /** The user has sat down on a free seat and stays until {@code end}. */
    record SitDown(UserId user, SeatId seat, Instant end, Optional<Proof> proof) implements SinceOne, OfSeat {

        public SitDown(UserId user, SeatId seat, Instant end) {
            this(user, seat, end, Optional.empty());
        }

        @Override
        public Level since() {
            return proof.isPresent() ? Level.TWO : Level.ONE;
        }
    }

    /** The user leaves for a while and keeps the seat. They come back by {@link CheckIn}. */
    record StepAway(ReservationId reservation) implements SinceOne, OfReservation {}

    /** The user needs the seat no longer. */
    record End(ReservationId reservation) implements SinceOne, OfReservation {}

    /** Changes a seat. @param reserved what becomes of the reservations of a seat that is closed by it */
    record ChangeSeat(SeatId seat, SeatChange change, WhenReserved reserved) implements SinceOne, OfSeat, ForStaff {

        @Override
        public Level since() {
            return change.since();
        }
    }

    /** What becomes of a seat's reservations when it is closed. */
    enum WhenReserved {
        /** It isn't closed. */
        REFUSE,
        /** They are cancelled. */
        CANCEL,
        /** They move to seats alike in the same area. Where none is free they are cancelled. */
        MOVE
    }

    /** Sets a user's password. @param passwordHash bcrypt */
    record SetPassword(UserId user, String passwordHash) implements SinceOne {}

    /** Changes an account. */
    record ChangeUser(UserId user, UserChange change) implements SinceOne, ForStaff {

        @Override
        public Level since() {
            return change.since();
        }
    }

    /**
     * The university has confirmed a person, who gets the account that is linked to them. If there is none, the one
     * with their student ID is linked, or a new one is made.
     *
     * @param name of a new account
     * @param told what else the university says
     * @param proof hash of the account's password or code, if the person has typed it; else empty
     */
    record LinkPerson(ExternalIdentity identity, String studentId, String name, UserChange told, String proof)
            implements SinceOne, ForStaff {

        @Override
        public Level since() {
            return Level.TWO;
        }
    }

    /** Users do it for themselves, to hear of their seats. */
    sealed interface OwnMessages extends SinceTwo {}

    /**
     * Changes how the library writes to a user.
     *
     * @param texts of {@link ProfileField#WRITING}. Choices of messages are added to those that the user has made
     */
    record ChooseMessages(UserId user, SortedMap<ProfileField, String> texts) implements OwnMessages {}

    /** A browser shows notifications for a user. @param keys absent: no longer */
    record Subscribe(UserId user, String endpoint, Optional<PushSubscription.Keys> keys) implements OwnMessages {}

    /** Stops or resumes the mails to a user. Nothing changes if the user has another address by now. */
    record MarkAddress(UserId user, String email, boolean bounces) implements OwnMessages {}

    /** Nobody can tell any more who the user was; what they reserved stays in the reports. */
    record EraseUser(UserId user) implements SinceOne, ForStaff {}

    /** The user's tokens are no longer good. */
    record SignOut(UserId user) implements SinceOne {}

    /** The user can set a password with a code for so many days. */
    record SetCode(UserId user, String codeHash, int days) implements SinceOne, ForStaff {}

    /** Makes accounts and changes others, all or none. @param codeDays for which codes of new accounts are good */
    record ImportUsers(List<UserRow> users, int codeDays) implements SinceOne, ForStaff {

        public ImportUsers {
            users = List.copyOf(users);
        }

        /** A list may have columns that the cluster can store only after an upgrade. The rest is imported. */
        @Override
        public ImportUsers storedAt(Level level) {
            return new ImportUsers(
                    users.stream()
                            .map(row ->
                                    new UserRow(row.studentId(), row.change().storedAt(level), row.codeHash()))
                            .toList(),
                    codeDays);
        }
    }

    /** Somebody as a list has them. @param codeHash with which a new account's user can set a password */
    record UserRow(String studentId, UserChange change, String codeHash) {}

    /** Adds seats and changes others, all or none. */
    record ImportSeats(List<SeatRow> seats) implements SinceOne, ForStaff {

        public ImportSeats {
            seats = List.copyOf(seats);
        }

        /** As for {@link ImportUsers}. */
        @Override
        public ImportSeats storedAt(Level level) {
            return new ImportSeats(seats.stream()
                    .map(row -> new SeatRow(
                            row.seat(), row.branch(), row.area(), row.change().storedAt(level)))
                    .toList());
        }
    }

    /** A seat as a list has it. @param seat absent: the one of the area that has the label, or a new one */
    record SeatRow(Optional<SeatId> seat, String branch, String area, SeatChange change) {}

    /** Sets the rules for booking at a place, all of them at once. @param values empty: as in the wider place */
    record SetBookingRules(Scope scope, SortedMap<BookingRule, Integer> values, RuleTerms terms)
            implements SinceOne, ForStaff {

        public SetBookingRules(Scope scope, SortedMap<BookingRule, Integer> values) {
            this(scope, values, RuleTerms.NONE);
        }

        @Override
        public Level since() {
            return terms.equals(RuleTerms.NONE) && BookingRule.areOfLevelOne(values) ? Level.ONE : Level.TWO;
        }
    }

    /**
     * Sets when a place is open.
     *
     * @param usual absent: it stays
     * @param special these days are not like others; those that were set before stay
     * @param usualAgain these days are like others again
     * @param cancelReservations of times that are closed by it; else there must be none
     */
    record SetOpeningHours(
            Scope scope,
            Optional<UsualHours> usual,
            SortedMap<LocalDate, SpecialDay> special,
            SortedSet<LocalDate> usualAgain,
            boolean cancelReservations)
            implements SinceOne, ForStaff {}

    /** Both are as in the wider place where they are not set. @param zone absent: not set @param week empty: not set */
    record UsualHours(Optional<ZoneOffsets> zone, SortedMap<DayOfWeek, List<OpenSpan>> week) {}

    /** Changes what is said of a branch or an area. */
    record ChangePlace(Scope scope, PlaceDetails.Change change) implements SinceOne, ForStaff {

        /** Level 1 knows neither details of the whole library nor names in other languages. */
        @Override
        public Level since() {
            return scope.branch().isEmpty() || !change.localNames().isEmpty() ? Level.TWO : Level.ONE;
        }
    }

    /** A node knows more of a time zone than the state. */
    record RenewTimeZone(ZoneOffsets zone) implements SinceOne, ForStaff {}

    /** The state's time lies in the future, for a clock was wrong: it is {@code now} again. */
    record SetTimeBack(Instant now) implements SinceOne, ForOperators {}

    /** Time has passed: whatever has fallen due by the stamp is done. */
    record Tick() implements SeatCommand, ForStaff {}
}
