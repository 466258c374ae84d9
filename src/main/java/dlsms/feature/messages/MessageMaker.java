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
import dlsms.core.seat.value.MessageChannel;
import dlsms.core.seat.value.SeatId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which messages a notice becomes, and until when they are useful. Reads the state: the loop's thread. */
final class MessageMaker {

    /** After that nobody needs to hear of it by message. */
    private static final Duration USEFUL = Duration.ofDays(3);

    private static final int CLUSTER_CHARS = 8;

    /** Without a rule that holds a free seat for a time, it is soon taken by others. */
    private static final Duration SEAT_FREE = Duration.ofHours(1);

    /**
     * While more messages wait for webhooks, a webhook that has used its share of them gets no new ones. So a receiver
     * that is away holds up neither people nor other receivers. Operators can repeat what was left out.
     */
    static final int WEBHOOK_MESSAGES_MAX = 20_000;

    private final SeatState state;
    private final Set<MessageChannel> channels;
    private final SortedMap<String, Integer> leftOut = new TreeMap<>();

    /** @param channels the ones that this node can send over */
    MessageMaker(SeatState state, Set<MessageChannel> channels) {
        this.state = state;
        this.channels = channels;
    }

    /** The id of something in this cluster. Another one, such as that of a trial, counts from the beginning, too. */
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

    /** Returns one message for each channel that the person has chosen. Empty if the notice is out of date. */
    Stream<QueuedMessage> of(PersonalNotice notice, String numbered) {
        String id = idIn(state.cluster(), numbered);
        return state.user(notice.user()).filter(user -> !user.isErased()).stream()
                .flatMap(user -> now(notice).stream()
                        .flatMap(current -> Stream.concat(of(user, current, id), toWebhooks(current, id))));
    }

    private Stream<QueuedMessage> toWebhooks(PersonalNotice notice, String id) {
        if (!channels.contains(MessageChannel.WEBHOOK) || !notice.isForWebhooks()) {
            return Stream.empty();
        }
        List<QueuedMessage> made = new ArrayList<>();
        for (Webhook webhook : state.messages().webhooks()) {
            if (webhook.isOn() && isFull(webhook)) {
                leftOut.merge(webhook.name(), 1, Integer::sum);
            } else if (webhook.isOn()) {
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

    /** Returns how many messages were not made for each webhook, because its queue is full. */
    SortedMap<String, Integer> leftOut() {
        return leftOut;
    }

    /** Webhooks get messages even if they are useless for people by then, because programs keep records of them. */
    static QueuedMessage toWebhook(String name, PersonalNotice notice, String id, Instant now) {
        return new QueuedMessage(id + "-webhook-" + name, MessageChannel.WEBHOOK, name, notice, now.plus(USEFUL));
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
            case SEAT_FREE, CHECK_IN_SOON, ENDS_SOON, CLOSES_SOON, ACCOUNT_ENDS ->
                notice.until().orElse(notice.time().plus(SEAT_FREE));
            case LOAN -> notice.until().orElse(notice.time().plus(USEFUL));
            default ->
                notice.reservation()
                        .map(reservation -> reservation.slot().end())
                        .filter(end -> end.isAfter(notice.time()))
                        .orElse(notice.time().plus(USEFUL));
        };
    }

    /**
     * Returns the notice with what is known now, such as the end of an offer. Empty if it no longer holds, because the
     * person has taken the free seat, somebody else has, the person has checked in, or has given the reservation back.
     */
    Optional<PersonalNotice> now(PersonalNotice notice) {
        return switch (notice.kind()) {
            case SEAT_FREE -> seatFree(notice);
            case CHECK_IN_SOON -> reservation(notice, Reservation.Status.CONFIRMED);
            case ENDS_SOON, CLOSES_SOON ->
                reservation(notice, Reservation.Status.CHECKED_IN).map(this::ending);
            case INVITED ->
                holds(
                        notice,
                        now -> now.status().isOpen()
                                && now.party()
                                        .guest(notice.user())
                                        .filter(guest -> guest.accepted().isEmpty())
                                        .isPresent());
            case ACCOUNT_ENDS ->
                state.user(notice.user())
                        .filter(user -> user.life().ends().equals(notice.until()))
                        .map(same -> notice);
            case LOAN ->
                notice.loan()
                        .filter(news -> new LoanNewsCheck(news, state.loans()).isStillTrue())
                        .map(same -> notice);
            case REPORTED_EMPTY -> holds(notice, Reservation::isReportedEmpty);
            default -> Optional.of(notice);
        };
    }

    /** Nobody is invited to stay longer if the place closes. */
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
