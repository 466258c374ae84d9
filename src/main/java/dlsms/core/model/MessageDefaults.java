package dlsms.core.model;

import dlsms.core.model.MessagePreferences.Group;
import dlsms.core.model.value.MessageChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The library's settings for messages to all users. They are stored as {@linkplain LibraryDetail details} of the
 * library.
 *
 * @param channels the default channels that differ from the built-in ones, in the format of {@link MessagePreferences}
 * @param earlyReminderHours how long before a start a further reminder is sent; 0 for none
 */
public record MessageDefaults(String channels, int earlyReminderHours) {

    public static final MessageDefaults BUILT_IN = new MessageDefaults("", 0);

    public static final int EARLY_REMINDER_HOURS_MAX = 168;

    /** @param choices a group that is missing has its built-in channels */
    public static MessageDefaults of(Map<Group, Set<MessageChannel>> choices, int earlyReminderHours) {
        var changed = new TreeMap<>(choices);
        changed.entrySet().removeIf(choice -> choice.getValue().equals(BUILT_IN.channelsFor(choice.getKey())));
        return new MessageDefaults(MessagePreferences.format(changed), earlyReminderHours);
    }

    public static MessageDefaults of(PlaceDetails library) {
        return new MessageDefaults(
                library.library().getOrDefault(LibraryDetail.MESSAGE_CHANNELS, ""),
                Integer.parseInt(library.library().getOrDefault(LibraryDetail.EARLY_REMINDER_HOURS, "0")));
    }

    /** Returns the channels of a user who has made no choice for the group. */
    public Set<MessageChannel> channelsFor(Group group) {
        return MessagePreferences.findChoice(channels, group).orElse(group.builtInChannels());
    }

    /** Returns how long before a start the early reminder is due, or empty if there is none. */
    public Optional<Duration> earlyReminderLeadTime() {
        return earlyReminderHours == 0 ? Optional.empty() : Optional.of(Duration.ofHours(earlyReminderHours));
    }

    /** Returns the change to the library's details that stores these settings. */
    public PlaceDetails.Change toChange() {
        var details = new TreeMap<LibraryDetail, String>();
        details.put(LibraryDetail.MESSAGE_CHANNELS, channels);
        details.put(
                LibraryDetail.EARLY_REMINDER_HOURS,
                earlyReminderHours == 0 ? "" : Integer.toString(earlyReminderHours));
        return new PlaceDetails.Change(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), details, new TreeMap<>());
    }
}
