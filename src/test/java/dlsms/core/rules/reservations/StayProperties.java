package dlsms.core.rules.reservations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.hours.LocalDays;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationFigures;
import dlsms.core.model.User;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.rules.EpisodeGenerator;
import dlsms.core.rules.Library;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.RuleInvariants;
import dlsms.core.rules.Step;
import dlsms.engine.raft.LogPosition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Checks that reports, calendar feeds and the last message to each person agree with the stays. */
class StayProperties {

    private static final int STEPS_MAX = 300;
    private static final int SAMPLES_MAX = 1_000;

    private record Reader(UserId user, ReservationId stay) {}

    @Provide
    Arbitrary<List<Step>> steps() {
        return EpisodeGenerator.lists(STEPS_MAX);
    }

    @Property(tries = 200)
    void reportsFeedsAndMessagesAgreeWithTheStays(@ForAll("steps") List<Step> steps) {
        check(steps, rules -> rules::decide);
    }

    /** Injected fault: a reservation that was moved doesn't record that its stay goes on. */
    @Example
    void propertyDetectsAStayThatIsSplitByAMove() {
        Function<LibraryRules, Library.Rules> defect = RuleInvariants.changing(changed -> changed.cause() == Cause.MOVED
                        && changed.before().orElse(null) instanceof Reservation before
                        && changed.record() instanceof Reservation after
                ? LibraryEvent.Changed.updated(Cause.MOVED, before, after.with(before.details()))
                : changed);

        assertThatThrownBy(() -> steps().sampleStream().limit(SAMPLES_MAX).forEach(steps -> check(steps, defect)))
                .isInstanceOf(AssertionError.class);
    }

    private static void check(List<Step> steps, Function<LibraryRules, Library.Rules> defect) {
        Library library = RuleInvariants.library(defect);
        var told = new HashMap<Reader, Reservation>();
        var all = new TreeMap<ReservationId, Reservation>();
        for (Step step : steps) {
            if (step.kind() == Step.Kind.SET_TIME_BACK) {
                continue;
            }
            int before = library.events.size();
            RuleInvariants.run(library, step);
            List<LibraryEvent> events = List.copyOf(library.events.subList(before, library.events.size()));
            events.forEach(event -> Library.reservationOf(event).ifPresent(each -> all.put(each.id(), each)));
            var entry = new OutboxEntry(new LogPosition(1, before + 1), library.now(), step.toActor(), events);
            for (PersonalNotice notice : PersonalNotices.forMessages(entry)) {
                notice.replaces()
                        .ifPresent(old ->
                                assertThat(all.get(old).status().isOpen()).isFalse());
                if (!notice.kind().isOnlyForWebhooks()) {
                    notice.reservation().ifPresent(each -> told.put(new Reader(notice.user(), each.stayId()), each));
                }
            }
            var stays = new TreeMap<ReservationId, Reservation>();
            all.values().forEach(each -> stays.put(each.stayId(), each));
            assertFeeds(library, stays);
            told.forEach((reader, message) -> assertMessage(library, reader.user(), message, stays.get(reader.stay())));
        }
        var counted = new AtomicLong();
        var figures = new ReservationFigures(
                LocalDays.of(ZoneOffsets.UTC),
                library.now(),
                (day, figure, key, amount) -> counted.addAndGet(figure == Figure.RESERVATIONS ? amount : 0));
        all.values().forEach(each -> figures.add(each, each.slot().start()));
        assertThat(counted)
                .hasValue(all.values().stream()
                        .map(Reservation::stayId)
                        .distinct()
                        .count());
    }

    /** A feed lists the user's open reservations and confirmed meetings. */
    private static void assertFeeds(Library library, Map<ReservationId, Reservation> stays) {
        for (User user : library.state.users()) {
            Stream<Reservation> feed = Stream.concat(
                    library.state.reservationsOf(user.id()).stream()
                            .filter(each -> each.status().isOpen()),
                    library.state.parties().confirmedBy(user.id()));
            assertThat(feed)
                    .containsExactlyInAnyOrderElementsOf(stays.values().stream()
                            .filter(each -> each.status().isOpen() && attends(user.id(), each))
                            .toList());
        }
    }

    private static boolean attends(UserId user, Reservation stay) {
        return stay.user().equals(user) || stay.party().isConfirmedBy(user);
    }

    private static void assertMessage(Library library, UserId user, Reservation message, Reservation stay) {
        if (attends(user, stay)
                && stay.slot().end().isAfter(library.now())
                && library.state.user(user).filter(each -> !each.isErased()).isPresent()) {
            // Staff can check in a pending room at the desk, which needs no message.
            Reservation known =
                    stay.checkedIn().isPresent() && message.isPending() ? message.with(stay.status()) : message;
            assertThat(calendarEntry(known))
                    .as("user %s was told %s, but it is %s", user, message, stay)
                    .isEqualTo(calendarEntry(stay));
        }
    }

    private static List<Object> calendarEntry(Reservation reservation) {
        return reservation.status().occupiesSeat()
                ? List.of(reservation.seat(), reservation.slot(), reservation.isPending())
                : List.of();
    }
}
