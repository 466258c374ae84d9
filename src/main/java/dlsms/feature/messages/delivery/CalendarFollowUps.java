package dlsms.feature.messages.delivery;

import dlsms.core.model.CalendarEffect;
import dlsms.core.model.EmailedEntry;
import dlsms.core.model.MessagePreferences;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.MessageChannel;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/** Adds email to the channels that a user has chosen, if the notice changes a calendar entry that they were emailed. */
final class CalendarFollowUps {

    private final LibraryState state;

    // The entries of this batch's emails, which the state doesn't have before the batch is queued.
    private final Set<EmailedEntry.Key> newEntries = new HashSet<>();

    CalendarFollowUps(LibraryState state) {
        this.state = state;
    }

    /** Must be called in the order of the notices. */
    Set<MessageChannel> channelsFor(User user, PersonalNotice notice) {
        Set<MessageChannel> chosen = MessagePreferences.channelsFor(user, notice, state.messageDefaults());
        CalendarEffect effect = CalendarEffect.of(notice);
        if (!state.has(Behaviour.EMAILED_ENTRIES) || effect == CalendarEffect.NONE) {
            return chosen;
        }
        var key = EmailedEntry.Key.of(notice);
        if (effect == CalendarEffect.UPDATE && chosen.contains(MessageChannel.MAIL)) {
            newEntries.add(key);
        }
        Set<MessageChannel> channels = new TreeSet<>(chosen);
        if (newEntries.contains(key) || state.messages().emailedEntries().contains(key)) {
            channels.add(MessageChannel.MAIL);
        }
        return channels;
    }
}
