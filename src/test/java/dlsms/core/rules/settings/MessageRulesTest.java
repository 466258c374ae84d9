package dlsms.core.rules.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.Announcement;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.ProfileField;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Refusal;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import dlsms.core.rules.MessageSteps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MessageRulesTest {

    private static final Duration SOON = Duration.ofMinutes(2);

    private final Library library = new Library(Policy.DEFAULT);

    private Outcome queue(int before) {
        return library.does(Actor.SYSTEM, MessageSteps.queue(Library.MORNING, before, 1));
    }

    private List<String> waiting() {
        return library.state.messages().all().stream().map(QueuedMessage::id).toList();
    }

    @Test
    void eachNoticeIsQueuedAsAMessageOnlyOnce() {
        queue(0);
        assertThat(waiting()).containsExactly("0-1-mail");
        queue(1);
        assertThat(waiting()).containsExactly("0-1-mail", "1-1-mail");
        long before = library.state.hash();
        assertThat(queue(1)).as("by a leader that is late").isEqualTo(new Outcome.Done());
        assertThat(library.state.hash()).isEqualTo(before);
    }

    @Test
    void sentMessageIsRemovedAndFailedMessageIsRetried() {
        queue(0);
        queue(1);
        long before = library.state.hash();
        library.does(Actor.SYSTEM, MessageSteps.settle(Library.MORNING, 0));
        assertThat(library.state.hash()).isNotEqualTo(before);
        assertThat(waiting()).containsExactly("1-1-mail");
        assertThat(library.state.messages().findDue(MessageChannel.MAIL, Library.MORNING, 9))
                .isEmpty();
        assertThat(library.state.messages().findDue(MessageChannel.MAIL, Library.MORNING.plus(SOON), 9))
                .singleElement()
                .satisfies(message -> {
                    assertThat(message.attempts()).isEqualTo(1);
                    assertThat(message.problem()).isEqualTo("greylisted");
                });
    }

    @Test
    void erasingAUserRemovesTheirQueuedMessages() {
        library.does(Library.STAFF, new LibraryCommand.Register("S1", "Ann", "", Role.STUDENT));
        queue(0);
        library.does(Library.STAFF, new LibraryCommand.EraseUser(new UserId(1)));
        assertThat(waiting()).isEmpty();
    }

    @Test
    void studentsCannotQueueMessages() {
        assertThat(library.does(Library.student(1), MessageSteps.queue(Library.MORNING, 0, 1)))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(waiting()).isEmpty();
    }

    /** Otherwise, each change to the message queue would be another event to scan for new messages. */
    @Test
    void messageEventsAreNotWrittenToTheOutbox() {
        queue(0);
        assertThat(library.events)
                .filteredOn(LibraryEvent.MessagesChanged.class::isInstance)
                .isNotEmpty()
                .noneMatch(LibraryEvent::isInOutbox);
    }

    @Test
    void bounceFlagStaysUntilTheAddressIsChangedOrConfirmed() {
        library.does(Library.STAFF, new LibraryCommand.Register("S1", "Ann", "", Role.STUDENT));
        var ann = new UserId(1);
        var address = UserChange.NONE.with(ProfileField.EMAIL, Optional.of("ann@uni.example"));
        var bounce = new LibraryCommand.MarkAddress(ann, "ann@uni.example", true);
        assertThat(bouncesAfter(new LibraryCommand.ChangeUser(ann, address))).isFalse();
        long before = library.state.hash();
        assertThat(library.does(Library.student(2), bounce)).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(bouncesAfter(bounce)).isTrue();
        assertThat(library.state.hash()).isNotEqualTo(before);
        assertThat(bouncesAfter(new LibraryCommand.ChangeUser(ann, address)))
                .as("imported again")
                .isTrue();
        assertThat(bouncesAfter(new LibraryCommand.ChooseMessages(ann, address.texts())))
                .isFalse();
        assertThat(bouncesAfter(bounce)).isTrue();
        var other = address.with(ProfileField.EMAIL, Optional.of("anne@uni.example"));
        assertThat(bouncesAfter(new LibraryCommand.ChangeUser(ann, other))).isFalse();
        assertThat(bouncesAfter(bounce)).as("of the former address").isFalse();
    }

    private boolean bouncesAfter(LibraryCommand command) {
        library.does(Library.STAFF, command);
        return library.state
                .user(new UserId(1))
                .orElseThrow()
                .details()
                .profile()
                .bouncedAt()
                .isPresent();
    }

    @Test
    void erasureRemovesTheReasonsOfChangesThatAffectedThePerson() {
        Library library = Library.open();
        List<Announcement.Part> parts = List.of(
                new Announcement.Part(1, Library.MORNING, "In hospital", List.of(new UserId(1), new UserId(2))),
                new Announcement.Part(2, Library.MORNING, "Painting", List.of(new UserId(2))));
        library.does(
                Actor.SYSTEM, new MessagingCommand.QueueMessages(Optional.empty(), Optional.empty(), List.of(), parts));

        library.does(new LibraryCommand.EraseUser(new UserId(1)));

        assertThat(library.state.messages().announcements())
                .extracting(Announcement::reason)
                .containsExactlyInAnyOrder("", "Painting");
    }

    @Test
    void consecutiveChangesMergeIntoAnAnnouncementThatSingleChangesCannotEvict() {
        List<Announcement.Part> parts = new ArrayList<>();
        for (int i = 1; i < 100; i++) {
            Instant time = Library.MORNING.plusSeconds(i <= 3 ? i : 60L * i);
            parts.add(new Announcement.Part(i, time, "Painting", List.of(new UserId(i))));
        }
        long before = library.state.hash();
        library.does(
                Actor.SYSTEM, new MessagingCommand.QueueMessages(Optional.empty(), Optional.empty(), List.of(), parts));
        assertThat(library.state.messages().announcements())
                .extracting(each -> each.people().size())
                .containsExactly(1, 3);
        assertThat(library.state.hash()).isNotEqualTo(before);
    }
}
