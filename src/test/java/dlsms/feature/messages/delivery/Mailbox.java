package dlsms.feature.messages.delivery;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.ProfileField;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageText;
import dlsms.integration.language.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The emails of a campus whose students get every kind. An email is sent at once after the command that causes it. */
final class Mailbox {

    private static final String ALL_BY_MAIL = "offers:mail reminders:mail changes:mail reservations:mail account:mail";

    final List<MessageContent> emails = new ArrayList<>();
    final List<MessageContent> all = new ArrayList<>(); // the parts of the emails
    private final Campus campus;
    private final Mailroom mailroom;
    private Consumer<MessageContent> listener = message -> {};
    private boolean isHeld;

    Mailbox(Campus campus) {
        this(campus, "en", Translations.bundled());
    }

    Mailbox(Campus campus, String language, Translations translations) {
        this.campus = campus;
        for (Student student : List.of(campus.ann, campus.ben, campus.cem)) {
            var change = UserChange.NONE
                    .with(ProfileField.EMAIL, Optional.of("user" + student.id() + "@uni.example"))
                    .with(ProfileField.LANGUAGE, Optional.of(language))
                    .with(ProfileField.MESSAGES, Optional.of(ALL_BY_MAIL));
            campus.library.does(new LibraryCommand.ChangeUser(student.id(), change));
        }
        mailroom = new Mailroom(campus.library.state, translations, campus.library.now());
        campus.library.setEntryListener(this::send);
    }

    void setListener(Consumer<MessageContent> next) {
        listener = next;
    }

    private void send(OutboxEntry entry) {
        if (!entry.events().isEmpty()) {
            mailroom.record(entry);
        }
        mailroom.queue(campus.library.now());
        if (!isHeld) {
            sendQueued(Integer.MAX_VALUE);
        }
    }

    /** Leaves the emails in the queue from now on. */
    void hold() {
        isHeld = true;
    }

    /** Sends the most urgent emails that wait. */
    List<MessageContent> sendQueued(int emailsMax) {
        List<MessageContent> sent = mailroom.sendQueued(MessageChannel.MAIL, campus.library.now(), emailsMax).stream()
                .map(Mailroom.Letter::content)
                .toList();
        emails.addAll(sent);
        sent.stream().flatMap(email -> email.parts().stream()).forEach(listener.andThen(all::add));
        return sent;
    }

    List<MessageContent> of(Student student, PersonalNotice.Kind kind) {
        return all.stream()
                .filter(each -> each.recipient().id().equals(student.id())
                        && each.notice().kind() == kind)
                .toList();
    }

    /** Returns the lines of the student's latest email of a kind. */
    String text(Student student, PersonalNotice.Kind kind) {
        return text(of(student, kind).getLast());
    }

    /** Returns the labels of the links in the student's latest email of a kind. */
    List<String> buttons(Student student, PersonalNotice.Kind kind) {
        return of(student, kind).getLast().links().stream()
                .map(MessageContent.Link::label)
                .toList();
    }

    static String text(MessageContent message) {
        MessageText text = MessageText.of(message);
        return Stream.concat(Stream.of(text.subject(), text.advice(), text.nextStep()), text.details().stream())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }
}
