package dlsms.core.rules;

import dlsms.core.model.Guest;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StaffRole;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the commands for the kinds of {@link Step} that only {@link EpisodeGenerator} generates. */
final class EpisodeCommands {

    private static final int RECENT_RESERVATIONS = 4;

    private EpisodeCommands() {}

    /**
     * Returns the command for a step.
     *
     * @param newest the reservation that the step refers to
     */
    static LibraryCommand of(Step step, Instant now, ReservationId newest) {
        var user = new UserId(step.user());
        var seat = new SeatId(step.seat());
        return switch (step.kind()) {
            case SET_TOPIC_RULES -> RuleSteps.forTopic(step, now);
            case SET_STRICT_RULES -> RuleSteps.strict(step, now);
            case MAKE_ROOM -> new LibraryCommand.ChangeSeat(seat, room(step), LibraryCommand.WhenReserved.REFUSE);
            case RESERVE_HOURS -> new LibraryCommand.Reserve(user, seat, hourlySlot(step, now));
            case RESERVE_ROOM ->
                new LibraryCommand.Reserve(user, seat, step.slot(now), false, partyWithRoomAnswer(step));
            case RESERVE_ROOMS ->
                new LibraryCommand.ReserveSeveral(user, step.seatTimes(now), partyWithRoomAnswer(step));
            case CHECK_IN_WITH_PROOF -> new LibraryCommand.CheckIn(newest, proof(step));
            case SIT_DOWN_WITH_PROOF ->
                new LibraryCommand.SitDown(user, seat, now.plus(Step.minutes(step.length())), proof(step));
            case MOVE_WITH_PROOF -> new LibraryCommand.Move(newest, seat, proof(step), Optional.empty());
            case MOVE_IN_TIME ->
                new LibraryCommand.Move(newest, seat, Optional.empty(), Optional.of(anySlot(step, now)));
            case KEEP_NAMES ->
                new NameRetentionCommand.KeepNames(step.length() % 6 == 0 ? step.length() - 7 : step.from() % 2 + 1);
            case DROP_NAMES -> dropNames(step, now, newest);
            case ARRIVE -> new PresenceCommand.Arrive(user, place(step), time(step, now), recent(newest));
            case PASS_GATE -> new PresenceCommand.PassGate(user, passage(step, now), recent(newest));
            case REPORT_EMPTY ->
                new PresenceCommand.ReportEmpty(seat, step.length() % 4 != 0 ? proof(step) : Optional.empty());
            case SEE_SCREEN -> new PresenceCommand.SeeScreen(place(step));
            case SUSPEND_PRESENCE -> new PresenceCommand.SuspendPresence(new Scope(branch(step), "Silent"));
            case CHANGE_PARTY -> new PartyCommand.ChangeParty(newest, party(step));
            case ANSWER_INVITATION ->
                new PartyCommand.AnswerInvitation(newest, user, step.length() % 5 != 0, step.from() % 2 == 0);
            case DECIDE_APPROVAL ->
                new PartyCommand.DecideApproval(newest, step.length() % 3 != 1, step.from() % 2 == 0);
            case IMPORT_RESERVATIONS ->
                new ImportReservations(List.of(importRow(step, now, 0), importRow(step, now, 1)), 0);
            case SET_UNUSED_MONTHS -> new AccountCommand.SetUnusedMonths(step.length() % 4 == 0 ? 0 : 3);
            case NOTE_USE -> new AccountCommand.NoteUse(List.of(user, user));
            case ASSIGN_ROLE ->
                new LibraryCommand.ChangeUser(user, UserChange.NONE.withAssignment(Optional.of(assignment(step))));
            case SET_TEXTS -> texts(step);
            case REVOKE_ACCESS ->
                step.length() % 2 == 0
                        ? new PrivacyCommand.RenewCalendar(user)
                        : new PrivacyCommand.EndSession(
                                user, now.minus(Duration.ofHours(step.length() % 30)), Optional.empty());
            case NOTE_EXPORT ->
                new PrivacyCommand.NoteExport(
                        step.length() % 3 > 0 ? Optional.of(user) : Optional.empty(),
                        step.length() % 6 == 0 ? "reservations" : "");
            case SET_TERMS ->
                new PrivacyCommand.SetTerms(
                        step.length() == 0 ? "" : "Terms " + step.length(),
                        step.length() > 12 ? "https://library.example/terms" : "",
                        step.from() == 1,
                        new TreeMap<>(step.length() % 5 == 4 ? Map.of("de", "Regeln") : Map.of()));
            case ACCEPT_TERMS -> new PrivacyCommand.AcceptTerms(step.length(), step.from() == 2 ? "de" : "");
            case END_ACCOUNTS -> new AccountCommand.EndAccounts(List.of(user), 1 + Math.floorMod(step.length(), 3));
            case REVIEW_ACCOUNTS ->
                new AccountCommand.ReviewAccounts(IntStream.rangeClosed(0, step.length() == 0 ? 200 : 8)
                        .mapToObj(UserId::new)
                        .toList());
            default -> throw new IllegalStateException("no command for " + step.kind());
        };
    }

    /** Returns a staff role. Half are analysts, because other staff are exempt from the rules. */
    private static Assignment assignment(Step step) {
        StaffRole role = StaffRole.values()[Math.max(0, step.length() % 7 - 3)];
        return new Assignment(role, List.of(branch(step)), role == StaffRole.MANAGER);
    }

    private static Slot anySlot(Step step, Instant now) {
        return step.length() % 2 == 0 ? step.slot(now) : hourlySlot(step, now);
    }

    /** Returns an import row, usually in the past. End times are rounded to full hours so that duplicates occur. */
    private static ImportReservations.Row importRow(Step step, Instant now, int number) {
        int hoursAgo = step.from() + number * Math.floorMod(step.length(), 3) + (step.length() % 5 == 0 ? 30 : 0);
        Instant end = now.truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(hoursAgo));
        var slot = new Slot(end.minus(Step.minutes(step.length())), end);
        Reservation.Status status = switch (Math.floorMod(step.length() + number * step.user(), 13)) {
            case 0 -> Reservation.Status.CONFIRMED;
            case 1, 2 -> Reservation.Status.NO_SHOW;
            case 3, 4 -> Reservation.Status.CANCELLED;
            default -> Reservation.Status.COMPLETED;
        };
        return new ImportReservations.Row(
                new UserId(step.user()),
                new SeatId(step.seat()),
                slot,
                status,
                slot.start(),
                Optional.empty(),
                Optional.empty(),
                ImportReservations.Extras.NONE);
    }

    /** Returns a change that opens a seat and gives it a capacity of two or three people. */
    private static SeatChange room(Step step) {
        return new SeatChange(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(false),
                new TreeMap<>(),
                new TreeMap<>(Map.of(SeatQuantity.PEOPLE, step.length() % 3 == 0 ? 2 : 3)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>());
    }

    /** Returns a slot that starts now or on the hour, and ends on the hour. */
    private static Slot hourlySlot(Step step, Instant now) {
        Instant hour = now.truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(Math.floorMod(step.from(), 4)));
        Instant end = hour.plus(Duration.ofHours(1 + Math.floorMod(step.length(), 2)));
        return new Slot(hour.isBefore(now) ? now : hour, end);
    }

    private static PartyRequest partyWithRoomAnswer(Step step) {
        PartyRequest party = party(step);
        return new PartyRequest(party.people(), party.guests(), step.length() % 3 == 1 ? "Seminar " + step.from() : "");
    }

    /** Returns a random party. Its guests are usually one or two of users 1 to 3, other than the host. */
    private static PartyRequest party(Step step) {
        int next = step.user() % 3 + 1;
        List<Integer> guests = switch (Math.floorMod(step.length() + step.from(), 24)) {
            case 0 -> List.of();
            case 21 -> List.of(next, step.user());
            case 22 -> List.of(next, next);
            case 23 ->
                IntStream.rangeClosed(4, step.delayUnits() == 0 ? 4 : 24)
                        .boxed()
                        .toList();
            default -> step.length() % 5 < 3 ? List.of(next, next % 3 + 1) : List.of(next);
        };
        var entries = new ArrayList<Guest>();
        guests.forEach(guest -> entries.add(Guest.invited(new UserId(guest), guest == 2)));
        if (guests.equals(List.of(next, next)) && step.length() % 3 != 0) {
            entries.set(0, Guest.invited(new UserId(next), next != 2)); // one user by both ID and address
        }
        return new PartyRequest(Math.floorMod(step.length(), 7) / 2, entries);
    }

    private static Optional<Proof> proof(Step step) {
        return Optional.of(step.length() % 3 == 0 ? Proof.NETWORK : Proof.CODE);
    }

    static String branch(Step step) {
        return step.seat() == 2 ? "Science" : "Main";
    }

    private static Scope place(Step step) {
        return new Scope(branch(step), step.length() % 4 == 0 ? "" : "Silent");
    }

    private static Passage passage(Step step, Instant now) {
        return new Passage(branch(step), time(step, now), step.length(), step.length() % 3 != 0);
    }

    /**
     * Returns the time of a scan or gate passage. Half are reported late, and a few come from a clock that is ahead.
     */
    private static Instant time(Step step, Instant now) {
        int late = step.from() > 0 ? Math.floorMod(step.length(), 7) - 1 : Math.min(-step.from(), 90);
        return now.minus(Step.minutes(late));
    }

    private static List<ReservationId> recent(ReservationId newest) {
        return IntStream.range(0, RECENT_RESERVATIONS)
                .mapToObj(back -> new ReservationId(newest.value() + 1 - back))
                .toList();
    }

    private static LibraryCommand texts(Step step) {
        String text = step.from() > 0 ? "Testun " + step.length() : "";
        if (step.length() % 5 == 4) {
            var change =
                    new PlaceDetails.Change(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
            return new LibraryCommand.ChangePlace(
                    new Scope(step.branch(), ""), change.with(new TreeMap<>(Map.of("cy", text))));
        }
        return new LibraryCommand.SetTexts(
                step.user() % 2 == 0 ? "cy" : "pt-BR",
                new TreeMap<>(Map.of("email:key" + step.seat(), text)),
                step.length() % 3 == 0);
    }

    private static LibraryCommand dropNames(Step step, Instant now, ReservationId newest) {
        int number = 1 + Math.floorMod(step.length(), Math.max(1, newest.value()));
        return new NameRetentionCommand.DropNames(
                now.minus(Duration.ofDays(step.from())),
                Stream.of(number, number + step.user() % 2, number + 2)
                        .map(ReservationId::new)
                        .toList(),
                List.of(new WaitlistId(step.user()), new WaitlistId(step.length())),
                List.of(new UserId(step.user()), new UserId(step.seat())),
                List.of(new NameRetentionCommand.Wait(new SeatId(step.seat()), Library.MORNING, step.length())));
    }
}
