package dlsms.service;

import dlsms.core.model.Actor;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.MessagePreferences;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.rules.administration.DisplacedRequests;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Counts the people who get a notice of a staff action, from the same notices and preferences as the messages that are
 * sent. Each person is counted once. Not thread-safe.
 *
 * <p>The counts follow from the users' addresses and choices, and from the called node's options. Webhooks are not
 * counted.
 */
public final class RecipientCounter {

    private final Map<UserId, Set<MessageChannel>> channelsByUser = new TreeMap<>();

    /** Adds the recipients of the notices that the events cause. */
    public RecipientCounter addEvents(LibraryState state, Actor actor, Instant now, List<LibraryEvent> events) {
        PersonalNotices.preview(actor, now, events).stream()
                .filter(notice -> notice.kind() != PersonalNotice.Kind.SEAT_FREE) // these users lose nothing
                .forEach(notice -> add(state, notice));
        return this;
    }

    /** Adds the users whose draw entries and waitlist entries a change displaces. */
    public RecipientCounter addDisplaced(LibraryState state, DisplacedRequests displaced) {
        displaced.drawEntryNumbers().stream()
                .flatMap(number -> state.draws().entry(number).stream())
                .forEach(entry -> add(state, entry.user(), PersonalNotice.Kind.DRAW_CHANGED));
        displaced.waitlistEntryIds().stream()
                .flatMap(id -> state.waitlistEntry(id).stream())
                .forEach(entry -> add(state, entry.user(), PersonalNotice.Kind.WAIT_CHANGED));
        return this;
    }

    private void add(LibraryState state, UserId id, PersonalNotice.Kind kind) {
        add(state, id, user -> MessagePreferences.channelsFor(user, kind, state.messageDefaults()));
    }

    private void add(LibraryState state, PersonalNotice notice) {
        add(state, notice.user(), user -> MessagePreferences.channelsFor(user, notice, state.messageDefaults()));
    }

    private void add(LibraryState state, UserId id, Function<User, Set<MessageChannel>> chosenChannels) {
        state.user(id).filter(user -> !user.isErased()).ifPresent(user -> {
            Set<MessageChannel> channels =
                    channelsByUser.computeIfAbsent(id, any -> EnumSet.noneOf(MessageChannel.class));
            chosenChannels.apply(user).stream()
                    .filter(channel -> MessagePreferences.canReceive(user, channel))
                    .forEach(channels::add);
        });
    }

    public Recipients counts() {
        return new Recipients(
                count(Set.of(MessageChannel.MAIL, MessageChannel.PHONE)),
                count(Set.of(MessageChannel.MAIL)),
                count(Set.of(MessageChannel.PHONE)),
                count(Set.of()));
    }

    private int count(Set<MessageChannel> channels) {
        return Collections.frequency(channelsByUser.values(), channels);
    }
}
