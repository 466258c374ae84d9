package dlsms.feature.messages.delivery;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.ProfileField;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.rules.Library;
import dlsms.feature.messages.text.LinkFactory;
import dlsms.integration.language.Translations;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Queues a library's emails in its state, and sends one only when a test says so. */
final class StoppedMail {

    private final Library library;
    private int queuedCount;

    StoppedMail(Library library) {
        this.library = library;
        for (User user : List.copyOf(library.state.users())) {
            var address = Optional.of("user" + user.id() + "@uni.example");
            library.does(new LibraryCommand.ChangeUser(user.id(), UserChange.NONE.with(ProfileField.EMAIL, address)));
        }
        library.setEntryListener(this::queue);
    }

    private void queue(OutboxEntry entry) {
        if (entry.events().isEmpty()) {
            return;
        }
        var factory = new MessageFactory(library.state, Set.of(MessageChannel.MAIL));
        List<QueuedMessage> messages = PersonalNotices.forMessages(entry).stream()
                .flatMap(notice -> factory.create(notice, Integer.toString(++queuedCount)))
                .toList();
        if (!messages.isEmpty()) {
            library.does(new MessagingCommand.QueueMessages(messages));
        }
    }

    /** Returns the kinds of the user's queued emails that would still be sent. */
    List<PersonalNotice.Kind> stillToSend(UserId user) {
        return library.state
                .messages()
                .queuedFor(user)
                .filter(each -> !new OutdatedNotices(library.state, library.now()).includes(each.notice()))
                .map(each -> each.notice().kind())
                .toList();
    }

    private MessageContentLoader loader() {
        return new MessageContentLoader(
                library.state, library.now(), Translations.bundled(), Optional.empty(), LinkFactory.NONE);
    }

    /** Sends the user's latest queued email of this kind, and returns its text. */
    String send(UserId user, PersonalNotice.Kind kind) {
        QueuedMessage message = library.state
                .messages()
                .queuedFor(user)
                .filter(each -> each.notice().kind() == kind)
                .max((one, other) ->
                        one.notice().time().compareTo(other.notice().time()))
                .orElseThrow();
        String text = Mailbox.text(loader().load(List.of(message)).content());
        library.does(new MessagingCommand.SettleMessages(List.of(message.id()), List.of(), List.of()));
        return text;
    }
}
