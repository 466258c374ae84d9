package dlsms.core.rules.administration;

import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.DailyDrawRecord;
import dlsms.core.model.Guest;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.ProfileField;
import dlsms.core.model.PushSubscription;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ErasureTest {

    private static final ExternalIdentity IDENTITY = new ExternalIdentity("https://login.example", "subject-7");

    private final Library library = Library.open();

    @Test
    void erasingAUserRemovesTheirIdentityAndFreesTheirSeats() {
        Reservation made = library.reserved(1, 1, hours(1, 3));
        library.waits(1, 2);
        WaitlistEntry next = library.waits(2, 1);
        library.does(new LibraryCommand.EraseUser(new UserId(1)));

        assertThat(library.status(made)).contains(Status.CANCELLED);
        assertThat(library.notifiedEntries()).containsExactly(next.id());
        assertThat(library.state.waitlistOf(new UserId(1))).isEmpty();
        assertThat(library.state.userByStudentId("S1")).isEmpty();
        assertThat(library.events.getLast().toString()).doesNotContain("Ann", "S1");
        assertThat(library.does(student(1), new LibraryCommand.Reserve(new UserId(1), new SeatId(1), hours(1, 2))))
                .isEqualTo(Refusal.USER_UNKNOWN.rejected());
    }

    @Test
    void erasingAUserRemovesPersonalDataFromAllFeatures() {
        var ann = new UserId(1);
        Reservation hosted = room(1, 2, hours(1, 2));
        Reservation visited = room(2, 1, hours(3, 4));
        giveEverythingTo(ann);
        library.does(new MessagingCommand.QueueMessages(
                List.of(invitation("from", hosted, 2, "Ann"), invitation("to", visited, 1, "Ben"))));
        String[] traces = {"Ann", "S1", "CARD-7", "ann@uni.example", "subject-7", "push.example", "Passage", "code-7"};
        assertThat(everything()).contains(traces);

        library.does(new LibraryCommand.EraseUser(ann));

        assertThat(everything()).doesNotContain(traces);
        assertThat(library.state.messages().all()).isEmpty();
        assertThat(library.state.user(ann)).contains(User.erasedPlaceholder(ann, Library.MORNING, Library.MORNING));
        assertThat(library.state.userByField(ProfileField.EMAIL, "ann@uni.example"))
                .isEmpty();
        assertThat(library.state.userByIdentity(IDENTITY)).isEmpty();
        assertThat(library.state.parties().invitationsOf(ann)).isEmpty();
        assertThat(library.state.loans().loansOf(ann)).singleElement().matches(loan -> loan.isOver(library.now()));
        assertThat(library.status(visited)).contains(Status.CONFIRMED);
    }

    private Reservation room(int host, int guest, Slot slot) {
        var party = new PartyRequest(2, List.of(Guest.invited(new UserId(guest), true)));
        var reserve = new LibraryCommand.Reserve(new UserId(host), new SeatId(1), slot, false, party);
        return ((Outcome.Reserved) library.does(reserve)).reservation();
    }

    private void giveEverythingTo(UserId user) {
        UserChange texts = UserChange.NONE
                .with(ProfileField.CARD, Optional.of("CARD-7"))
                .with(ProfileField.EMAIL, Optional.of("ann@uni.example"));
        var keys = new PushSubscription.Keys("key", "secret");
        library.does(new LibraryCommand.LinkPerson(IDENTITY, "S1", "Ann", texts, "hash"));
        library.does(new LibraryCommand.Subscribe(user, "https://push.example/7", Optional.of(keys)));
        library.does(new LibraryCommand.MarkAddress(user, "ann@uni.example", true));
        library.does(new LibraryCommand.SetCode(user, "code-7", 3));
        library.does(new PresenceCommand.PassGate(user, new Passage("Main", library.now(), 1, true), List.of()));
        library.does(new AccountCommand.EndAccounts(List.of(user), 30));
        library.does(new LoanCommand.AddLoanPlaces("Main", "Hall", LoanPlace.Kind.LOCKER, List.of("L1"), List.of()));
        LocalDate today = LocalDate.ofInstant(library.now(), ZoneOffset.UTC);
        library.does(new LoanCommand.Lend(1, user, new RuleTerms.Days(today, today.plusDays(90)), 0, false));
        library.waits(user.value(), 2);
    }

    private QueuedMessage invitation(String id, Reservation room, int guest, String host) {
        var notice = new PersonalNotice(
                new NoticeId(1, 1),
                new UserId(guest),
                PersonalNotice.Kind.INVITED,
                library.now(),
                Optional.of(room),
                Optional.of(room.seat()),
                Optional.empty(),
                Optional.empty(),
                host,
                Optional.empty(),
                Optional.empty());
        return new QueuedMessage(
                id, MessageChannel.MAIL, "", notice, room.slot().end());
    }

    /** Returns the text of all records that can hold personal data. Fails if a new record type is not listed here. */
    private String everything() {
        assertThat(StateRecord.class.getPermittedSubclasses())
                .containsExactly(
                        User.class,
                        Seat.class,
                        Reservation.class,
                        WaitlistEntry.class,
                        PlaceRecord.class,
                        LoanRecord.class,
                        DailyDrawRecord.class,
                        CustomTexts.class);
        return List.of(
                        List.copyOf(library.state.users()),
                        library.reservations(),
                        library.waitlist(),
                        library.state.loans().all().toList(),
                        List.copyOf(library.state.messages().all()))
                .toString();
    }

    @Test
    void onlyStaffCanEraseAccountsButNotTheirOwn() {
        assertThat(library.does(student(2), new LibraryCommand.EraseUser(new UserId(1))))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        var librarian = new Actor(new UserId(1), Role.STAFF, "Ann");
        assertThat(library.does(librarian, new LibraryCommand.EraseUser(new UserId(1))))
                .isEqualTo(Refusal.OWN_ACCOUNT.rejected());
    }
}
