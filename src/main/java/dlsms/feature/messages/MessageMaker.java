package dlsms.feature.messages;

import dlsms.core.seat.Cluster;
import dlsms.core.seat.MessageChoices;
import dlsms.core.seat.Offer;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.User;
import dlsms.core.seat.Webhook;
import dlsms.core.seat.state.MessageQueue;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.MessageChannel;
import dlsms.core.seat.value.Permission;
import dlsms.core.seat.value.SeatId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which messages to create for a notice, and when they expire. Reads the state, so it must run on the main
 * loop.
 */
final class MessageMaker {

    /** The default lifetime of a message, after which it is no longer sent. */
    private static final Duration DEFAULT_LIFETIME = Duration.ofDays(3);

    private static final int CLUSTER_CHARS = 8;

    /**
     * The lifetime of a message about a free seat that is not held. It is short because such seats are quickly taken.
     */
    private static final Duration SEAT_FREE = Duration.ofHours(1);

    /**
     * The queue limit for webhook messages. At this size, a webhook that has used up its share gets no new messages, so
     * an unreachable receiver delays neither people nor other receivers. Operators can replay the skipped messages.
     */
    static final int WEBHOOK_MESSAGES_MAX = 20_000;

    private final SeatState state;
    private final Set<MessageChannel> channels;
    private final SortedMap<String, Integer> leftOut = new TreeMap<>();

    // Cached by branch, because finding the staff scans all accounts.
    private final Map<String, List<User>> staff = new TreeMap<>();

    /** @param channels the channels that this node can send through */
    MessageMaker(SeatState state, Set<MessageChannel> channels) {
        this.state = state;
        this.channels = channels;
    }

    /**
     * Prefixes an id with the cluster's id, because another cluster, such as a test installation, uses the same
     * numbers.
     */
    static String idIn(Optional<Cluster> cluster, String id) {
        return cluster.map(known -> known.id()
                                        .substring(
                                                0,
                                                Math.min(
                                                        CLUSTER_CHARS,
                                                        known.id().length())) + "-")
                        .orElse("")
                + id;
    }

    /**
     * Returns one message per webhook and per channel that the user has chosen. An outdated notice yields no messages.
     */
    Stream<QueuedMessage> of(PersonalNotice derived, String numbered) {
        PersonalNotice notice = storable(derived, state.level());
        if (notice.kind().isExtended() && !state.has(Behaviour.EXTENDED_NOTICES)) {
            return Stream.empty();
        }
        String id = idIn(state.cluster(), numbered);
        if (notice.isForStaff()) {
            return now(notice).stream()
                    .flatMap(current -> Stream.concat(toStaff(current, id), toWebhooks(current, id)));
        }
        return state.user(notice.user()).filter(user -> !user.isErased()).stream()
                .flatMap(user -> now(notice).stream()
                        .flatMap(current -> Stream.concat(of(user, current, id), toWebhooks(current, id))));
    }

    /** Returns the notice without the fields that nodes of this level would lose. */
    static PersonalNotice storable(PersonalNotice notice, Level level) {
        return level.has(Behaviour.EXTENDED_NOTICES) ? notice : notice.replacing(Optional.empty());
    }

    private Stream<QueuedMessage> toStaff(PersonalNotice notice, String id) {
        String branch = notice.seat().flatMap(state::seat).orElseThrow().branch();
        return staff
                .computeIfAbsent(
                        branch,
                        any -> state.users().stream()
                                .filter(user -> user.rights().has(Permission.MANAGE, branch))
                                .toList())
                .stream()
                .flatMap(user -> of(user, notice.to(user.id()), id + "-" + user.id()));
    }

    private Stream<QueuedMessage> toWebhooks(PersonalNotice notice, String id) {
        if (!channels.contains(MessageChannel.WEBHOOK)) {
            return Stream.empty();
        }
        List<QueuedMessage> made = new ArrayList<>();
        for (Webhook webhook : state.messages().webhooks()) {
            if (!webhook.isOn() || !webhook.wants(notice)) {
                continue;
            }
            if (isFull(webhook)) {
                leftOut.merge(webhook.name(), 1, Integer::sum);
            } else {
                made.add(toWebhook(webhook.name(), notice, id, notice.time()));
            }
        }
        return made.stream();
    }

    private boolean isFull(Webhook webhook) {
        MessageQueue queue = state.messages();
        return queue.size(MessageChannel.WEBHOOK) >= WEBHOOK_MESSAGES_MAX
                && queue.sizeFor(webhook)
                        >= WEBHOOK_MESSAGES_MAX / queue.webhooks().size();
    }

    /** Returns, for each webhook, how many messages were skipped because its queue is full. */
    SortedMap<String, Integer> leftOut() {
        return leftOut;
    }

    /**
     * Creates a webhook message. It always gets the default lifetime, because receiving systems also want past events.
     */
    static QueuedMessage toWebhook(String name, PersonalNotice notice, String id, Instant now) {
        // A webhook message names the user whom it concerns.
        PersonalNotice sent = notice.isForStaff()
                ? notice.to(notice.reservation().orElseThrow().user())
                : notice;
        return new QueuedMessage(
                id + "-webhook-" + name, MessageChannel.WEBHOOK, name, sent, now.plus(DEFAULT_LIFETIME));
    }

    private Stream<QueuedMessage> of(User user, PersonalNotice notice, String id) {
        return MessageChoices.of(user, notice).stream()
                .filter(channels::contains)
                .flatMap(channel -> Addresses.targets(user, channel).stream()
                        .map(target -> new QueuedMessage(
                                id(id, channel, target), channel, target, notice, usefulUntil(notice))));
    }

    private static String id(String id, MessageChannel channel, String target) {
        return id + "-" + channel.name().toLowerCase(Locale.ROOT) + (target.isEmpty() ? "" : "-" + target);
    }

    static Instant usefulUntil(PersonalNotice notice) {
        return switch (notice.kind()) {
            case SEAT_FREE, CHECK_IN_SOON, MEETING_SOON, ENDS_SOON, CLOSES_SOON, ACCOUNT_ENDS ->
                notice.until().orElse(notice.time().plus(SEAT_FREE));
            case LOAN -> notice.until().orElse(notice.time().plus(DEFAULT_LIFETIME));
            default ->
                notice.reservation()
                        .map(reservation -> reservation.slot().end())
                        .filter(end -> end.isAfter(notice.time()))
                        .orElse(notice.time().plus(DEFAULT_LIFETIME));
        };
    }

    /**
     * Returns the notice updated from the current state, for example with the end of an offer. Returns empty if the
     * notice is outdated: the free seat was taken, the user has checked in, or the reservation was cancelled.
     */
    Optional<PersonalNotice> now(PersonalNotice notice) {
        return switch (notice.kind()) {
            case SEAT_FREE -> seatFree(notice);
            case CHECK_IN_SOON -> reservation(notice, Reservation.Status.CONFIRMED);
            case ENDS_SOON, CLOSES_SOON ->
                reservation(notice, Reservation.Status.CHECKED_IN).map(this::ending);
            case INVITED ->
                holds(notice, now -> now.status().isOpen() && now.party().awaitsAnswerOf(notice.user()))
                        .map(invitation -> invitation.withHostName(state::user));
            case MEETING_SOON ->
                holds(notice, now -> now.status().isOpen() && now.party().isConfirmedBy(notice.user()));
            case APPROVAL_REQUESTED -> holds(notice, Reservation::awaitsApproval);
            case ACCOUNT_ENDS ->
                state.user(notice.user())
                        .filter(user -> user.life().ends().equals(notice.until()))
                        .map(same -> notice);
            case LOAN ->
                notice.loan()
                        .filter(news -> new LoanNewsCheck(news, state.loans()).isStillTrue())
                        .map(same -> notice);
            case REPORTED_EMPTY -> holds(notice, Reservation::isReportedEmpty);
            case PAUSED, PAUSED_HERE ->
                state.user(notice.user())
                        .filter(user -> user.standing().penalties().stream()
                                .anyMatch(each -> each.pausedUntil().isPresent()))
                        .map(same -> notice);
            default -> Optional.of(notice);
        };
    }

    /** Changes an "ends soon" notice to "closes soon" if the place closes then, so that no extension is offered. */
    private PersonalNotice ending(PersonalNotice notice) {
        Instant end = notice.reservation().orElseThrow().slot().end();
        boolean staysOpen = notice.seat()
                .flatMap(state::seat)
                .filter(seat -> state.calendars().at(seat).isOpen(end, end.plus(Duration.ofMinutes(1))))
                .isPresent();
        return notice.as(staysOpen ? PersonalNotice.Kind.ENDS_SOON : PersonalNotice.Kind.CLOSES_SOON);
    }

    private Optional<PersonalNotice> seatFree(PersonalNotice notice) {
        SeatId seat = notice.seat().orElseThrow();
        return state.waitlistOf(notice.user()).stream()
                .filter(entry -> entry.notified().isPresent())
                .filter(entry -> entry.offer().map(Offer::seat).orElse(seat).equals(seat))
                .filter(entry -> entry.span()
                        .flatMap(span -> state.overlapping(seat, span))
                        .isEmpty())
                .findFirst()
                .map(entry -> {
                    PersonalNotice offered = entry.offer()
                            .map(offer -> notice.until(offer.until()))
                            .orElse(notice);
                    return entry.span().map(offered::wanted).orElse(offered);
                });
    }

    private Optional<PersonalNotice> reservation(PersonalNotice notice, Reservation.Status status) {
        return holds(
                notice,
                now -> now.status() == status
                        && now.slot().equals(notice.reservation().orElseThrow().slot()));
    }

    /** Returns the notice if its reservation meets the condition now. */
    private Optional<PersonalNotice> holds(PersonalNotice notice, Predicate<Reservation> condition) {
        return notice.reservation()
                .flatMap(then -> state.reservation(then.id()))
                .filter(condition)
                .map(same -> notice);
    }
}
