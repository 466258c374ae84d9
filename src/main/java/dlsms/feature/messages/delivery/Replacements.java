package dlsms.feature.messages.delivery;

import dlsms.core.model.Guest;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What new messages do to the queue. A person gets the latest word about a thing once, however often it changed while
 * the messages waited. Webhooks get every notice.
 *
 * @param added the new messages, without those that a waiting one makes unnecessary
 * @param replaced the waiting messages to drop once the new ones are queued
 */
record Replacements(List<QueuedMessage> added, List<QueuedMessage> replaced) {

    private static final Comparator<PersonalNotice> OLDEST_FIRST = Comparator.comparingLong(
                    (PersonalNotice notice) -> notice.id().index())
            .thenComparing(PersonalNotice::time);

    /** @param inFlightIds the messages that are being sent, whose text can't change any more */
    static Replacements of(MessageQueue queue, List<QueuedMessage> created, Set<String> inFlightIds) {
        var collector = new Collector(queue, inFlightIds);
        created.forEach(collector::add);
        return new Replacements(List.copyOf(collector.added.values()), collector.replaced);
    }

    private static final class Collector {

        private final MessageQueue queue;
        private final Set<String> inFlightIds;
        private final Map<String, QueuedMessage> added = new LinkedHashMap<>();
        private final List<QueuedMessage> replaced = new ArrayList<>();
        private final Map<UserId, List<QueuedMessage>> waitingByUser = new HashMap<>();

        Collector(MessageQueue queue, Set<String> inFlightIds) {
            this.queue = queue;
            this.inFlightIds = inFlightIds;
        }

        void add(QueuedMessage message) {
            if (message.channel() == MessageChannel.WEBHOOK) {
                added.put(message.id(), message);
                return;
            }
            List<QueuedMessage> sameRoute = waitingFor(message).stream()
                    .filter(old -> old.channel() == message.channel()
                            && old.target().equals(message.target())
                            && !old.id().equals(message.id()))
                    .toList();
            if (sameRoute.stream().anyMatch(old -> makesUnnecessary(old, message))) {
                return;
            }
            List<QueuedMessage> carried = new ArrayList<>();
            boolean isToldByCarried = false;
            QueuedMessage marked = message;
            for (QueuedMessage old : sameRoute) {
                var news = new UnsentNews(old);
                Optional<QueuedMessage> successor = hasWaited(old, message)
                        ? news.carryOver(message, message.id() + "-" + (carried.size() + 1))
                        : Optional.empty();
                successor.ifPresent(carried::add);
                marked = hasWaited(old, message) ? news.markCancellation(marked) : marked;
                isToldByCarried |= successor.isPresent() && news.introducesStay();
                if (successor.isPresent() || covers(message, old) || supersedes(message.notice(), old.notice())) {
                    remove(old);
                }
            }
            carried.forEach(this::put);
            if (!isToldByCarried) {
                put(marked);
            }
        }

        private boolean makesUnnecessary(QueuedMessage old, QueuedMessage message) {
            // A failed attempt may have reached the reader after all, with the former step.
            return old.attempts() == 0 && !inFlightIds.contains(old.id()) && covers(old, message)
                    || hasWaited(old, message) && new UnsentNews(old).makesPointless(message, queue.emailedEntries());
        }

        /** Returns whether a message of an earlier action is in the queue, and is not being sent. */
        private boolean hasWaited(QueuedMessage old, QueuedMessage message) {
            return queue.get(old.id()).isPresent()
                    && !inFlightIds.contains(old.id())
                    && OLDEST_FIRST.compare(old.notice(), message.notice()) < 0;
        }

        private List<QueuedMessage> waitingFor(QueuedMessage message) {
            return waitingByUser.computeIfAbsent(
                    message.notice().user(),
                    user -> queue.queuedFor(user).collect(Collectors.toCollection(ArrayList::new)));
        }

        private void put(QueuedMessage message) {
            waitingFor(message).add(message);
            added.put(message.id(), message);
        }

        private void remove(QueuedMessage old) {
            waitingFor(old).remove(old);
            if (added.remove(old.id()) == null) {
                replaced.add(old);
            }
        }
    }

    /** The next step is written when a message is sent, so a waiting confirmation already has the changed one. */
    private static boolean covers(QueuedMessage message, QueuedMessage changedStep) {
        return changedStep.notice().kind() == Kind.NEXT_STEP_CHANGED
                && describesReservation(message.notice().kind())
                && message.readBy().equals(changedStep.readBy())
                && message.notice()
                        .reservation()
                        .flatMap(told -> changedStep
                                .notice()
                                .reservation()
                                .filter(current -> current.id().equals(told.id())
                                        && current.slot().equals(told.slot())))
                        .isPresent();
    }

    private static boolean describesReservation(Kind kind) {
        return switch (kind) {
            case RESERVED, OWN_RESERVED, DRAW_WON, MOVED, CHANGED, OWN_CHANGED, SEAT_RESTORED -> true;
            case MEETING_MOVED, MEETING_CHANGED, NEXT_STEP_CHANGED -> true;
            default -> false;
        };
    }

    private static boolean supersedes(PersonalNotice newer, PersonalNotice older) {
        return OLDEST_FIRST.compare(newer, older) > 0
                && (reverses(newer.kind(), older.kind()) || newer.name().equals(older.name()))
                && isAboutSameThing(newer, older)
                && newer.details()
                        .guest()
                        .map(Guest::user)
                        .equals(older.details().guest().map(Guest::user));
    }

    /** Lists the reversals that {@link OutdatedNotices} can't see in the state. */
    private static boolean reverses(Kind newer, Kind older) {
        return switch (older) {
            case NO_SHOW, STAYED_AWAY -> newer == Kind.NO_SHOW_WITHDRAWN || newer == Kind.SEAT_RESTORED;
            case PAUSE_LIFTED -> newer == Kind.PAUSED || newer == Kind.PAUSED_HERE;
            case DRAW_SKIPPED -> newer == Kind.DRAW_CHANGED || newer == Kind.DRAW_WON || newer == Kind.DRAW_LOST;
            case DRAW_CHANGED -> newer == Kind.DRAW_SKIPPED;
            default -> false;
        };
    }

    private static boolean isAboutSameThing(PersonalNotice newer, PersonalNotice older) {
        return switch (older.kind()) {
            case PAUSE_LIFTED -> true;
            // The reason is the place or the lost features.
            case PAUSED_HERE, WAIT_SEAT_CHANGED ->
                newer.reason().equals(older.reason()) && newer.seat().equals(older.seat());
            // A request for a moved date doesn't cover the rest of its series.
            case INVITED, APPROVAL_REQUESTED ->
                newer.reservation()
                        .map(Reservation::id)
                        .equals(older.reservation().map(Reservation::id));
            case DRAW_SKIPPED, DRAW_CHANGED ->
                newer.period()
                        .or(() -> newer.reservation().map(Reservation::slot))
                        .flatMap(period -> older.period().filter(period::overlaps))
                        .isPresent();
            case LOAN -> isSameLoan(newer.loan().orElseThrow(), older.loan().orElseThrow());
            case SEAT_FREE -> newer.seat().equals(older.seat()) && newer.since().equals(older.since());
            default ->
                older.reservation().isPresent()
                        ? newer.reservation()
                                .map(Reservation::stayId)
                                .equals(older.reservation().map(Reservation::stayId))
                        : newer.seat().equals(older.seat())
                                && newer.period().equals(older.period())
                                && newer.branch().equals(older.branch());
        };
    }

    private static boolean isSameLoan(LoanUpdate newer, LoanUpdate older) {
        return newer.allocation() == older.allocation()
                && newer.loan().map(Loan::number).equals(older.loan().map(Loan::number));
    }
}
