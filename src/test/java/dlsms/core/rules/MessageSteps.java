package dlsms.core.rules;

import dlsms.core.model.Announcement;
import dlsms.core.model.MessageProgress;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.ProfileField;
import dlsms.core.model.PushSubscription;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds messaging commands from a small set of ids, so that random commands often affect the same message. */
public final class MessageSteps {

    private static final String EMAIL = "ann@uni.example";

    private MessageSteps() {}

    /**
     * Returns a command of the given kind.
     *
     * @param number selects one of a few ids, so that commands often affect the same message
     */
    static LibraryCommand of(Step.Kind kind, Instant now, int number, int user) {
        int one = Math.floorMod(number, 4);
        return switch (kind) {
            case CHOOSE_MESSAGES -> choose(one, user);
            case SUBSCRIBE -> subscribe(number, user);
            case MARK_ADDRESS -> new LibraryCommand.MarkAddress(new UserId(user), EMAIL, one > 0);
            case QUEUE_MESSAGES -> queue(now, one, user);
            case SET_WEBHOOK -> new MessagingCommand.SetWebhook(webhook(now, "hook-" + one));
            case REMOVE_WEBHOOK -> new MessagingCommand.RemoveWebhook("hook-" + one);
            case SETTLE_MESSAGES -> settle(now, one);
            default -> throw new IllegalStateException("no command for " + kind);
        };
    }

    private static LibraryCommand choose(int number, int user) {
        var texts = new TreeMap<>(Map.of(ProfileField.LANGUAGE, number == 0 ? "" : "DE"));
        if (number != 2) {
            texts.put(ProfileField.EMAIL, number == 0 ? "other@uni.example" : EMAIL);
        }
        if (number > 1) {
            texts.put(ProfileField.MESSAGES, number == 2 ? "reminders:mail" : "offers:none reminders:phone");
        }
        return new LibraryCommand.ChooseMessages(new UserId(user), texts);
    }

    private static LibraryCommand subscribe(int number, int user) {
        var keys = new PushSubscription.Keys("key " + number % 2, "secret");
        return new LibraryCommand.Subscribe(
                new UserId(user),
                "https://push.example/" + number % 12,
                number % 5 > 0 ? Optional.of(keys) : Optional.empty());
    }

    static QueuedMessage message(Instant now, int user, int number) {
        var notice = new PersonalNotice(
                new NoticeId(number, 1),
                new UserId(user),
                PersonalNotice.Kind.WAITS_ON,
                now,
                Optional.empty(),
                Optional.of(new SeatId(1)),
                Optional.empty(),
                Optional.of(now),
                "",
                Optional.empty(),
                Optional.empty());
        return new QueuedMessage(number + "-1-mail", MessageChannel.MAIL, "", notice, now.plus(Duration.ofHours(1)));
    }

    /**
     * Returns a command that queues one message.
     *
     * @param before the expected position of the previous such command, which may be wrong
     */
    public static LibraryCommand queue(Instant now, int before, int user) {
        return new MessagingCommand.QueueMessages(
                before == 0 ? Optional.empty() : Optional.of(new NoticeId(before, 0)),
                Optional.of(new MessageProgress(new NoticeId(before + 1, 0), now)),
                List.of(message(now, user, before % 4)),
                List.of(new Announcement.Part(before, now, "closed", List.of(new UserId(user)))));
    }

    static Webhook webhook(Instant now, String name) {
        return new Webhook(name, "https://sms.uni.example/seats", "whsec_c2VjcmV0", now, "");
    }

    public static LibraryCommand settle(Instant now, int number) {
        return new MessagingCommand.SettleMessages(
                List.of(number + "-1-mail"),
                List.of("unknown"),
                List.of(new MessagingCommand.Postponed(
                        (number + 1) % 4 + "-1-mail", now.plusSeconds(60), "greylisted")));
    }
}
