package dlsms.term.judge;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Offer;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.WaitlistId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Knows the latest time until which a notified user may keep the next one waiting. The night and a queued message can
 * make a turn longer, but not into the last hour before the offered time.
 */
final class Turns {

    /** The time after which the next user is told, unless a rule sets another. */
    static final Duration DEFAULT_LENGTH = Duration.ofMinutes(15);

    private static final Duration TIME_FOR_NEXT_USER = Duration.ofHours(1);
    private static final int NIGHT_START_MINUTE = 22 * 60;
    private static final int NIGHT_END_MINUTE = 8 * 60;

    private final Observations observations;
    private final Map<WaitlistId, Instant> ends = new HashMap<>();

    /** The notifications to people with an address, until their message has left the queue. */
    private final Map<WaitlistId, Notifications.Notification> unsent = new TreeMap<>();

    Turns(Observations observations) {
        this.observations = observations;
    }

    void begin(Notifications.Notification told) {
        ends.put(told.entry().id(), endIfToldNow(told));
        if (observations.groundTruth.knowsOnlyMessages(told.entry().user())) {
            unsent.put(told.entry().id(), told);
        }
    }

    /** A turn begins again when its message leaves the queue. */
    void record(Step step) {
        if (step.command() instanceof MessagingCommand) {
            for (Notifications.Notification told : List.copyOf(unsent.values())) {
                if (!isQueued(told)) {
                    unsent.remove(told.entry().id());
                    ends.merge(told.entry().id(), endIfToldNow(told), Turns::later);
                }
            }
        }
    }

    private boolean isQueued(Notifications.Notification told) {
        return observations
                .state
                .messages()
                .queuedFor(told.entry().user())
                .map(QueuedMessage::notice)
                .anyMatch(notice -> notice.kind() == PersonalNotice.Kind.SEAT_FREE
                        && notice.seat().equals(Optional.of(told.seat())));
    }

    /** Returns when the next user must be told. An outage can delay that. */
    Instant end(Notifications.Notification told) {
        // The night can end later in a new time zone.
        Instant end = told.entry().offer().filter(Offer::isStanding).isPresent()
                ? later(ends.get(told.entry().id()), endByDay(told, told.time(), DEFAULT_LENGTH))
                : ends.get(told.entry().id());
        Instant outageEnd = observations.state.outageEnd();
        if (outageEnd.isAfter(told.time())) {
            end = later(
                    end,
                    told.isRuled()
                            ? endByDay(
                                    told, outageEnd, observations.state.policy().noShowGrace())
                            : outageEnd);
        }
        return unsent.containsKey(told.entry().id()) ? later(end, lastPostponement(told)) : end;
    }

    private Instant endIfToldNow(Notifications.Notification told) {
        Instant now = observations.now();
        BookingRules settings = observations.settings(
                told.entry().user(), told.seat(), told.slot().start());
        Optional<Integer> minutes =
                settings.positiveValue(BookingRule.HOLD_MINUTES).or(() -> settings.value(BookingRule.OFFER_MINUTES));
        if (minutes.equals(Optional.of(0))) {
            return told.slot().end(); // the library passes no offer on
        }
        return endByDay(told, now, minutes.map(Duration::ofMinutes).orElse(DEFAULT_LENGTH));
    }

    private Instant endByDay(Notifications.Notification told, Instant from, Duration length) {
        Slot night = currentOrNextNight(observations.calendar(told.seat()), from);
        Instant byClock = from.plus(length);
        return byClock.isAfter(night.start())
                ? later(byClock, Collections.min(List.of(night.end().plus(length), lastPostponement(told))))
                : byClock;
    }

    private static Slot currentOrNextNight(Calendar calendar, Instant now) {
        ZoneOffsets zone = calendar.zone();
        LocalDate today = calendar.day(now);
        LocalDate morning = now.isBefore(zone.toInstant(today, NIGHT_END_MINUTE)) ? today : today.plusDays(1);
        return new Slot(
                zone.toInstant(morning.minusDays(1), NIGHT_START_MINUTE), zone.toInstant(morning, NIGHT_END_MINUTE));
    }

    private static Instant lastPostponement(Notifications.Notification told) {
        return told.entry().startIn(told.slot()).minus(TIME_FOR_NEXT_USER);
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
