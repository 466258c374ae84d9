package dlsms.feature.messages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Slot;
import dlsms.feature.messages.delivery.MessageProducerFixture;
import dlsms.feature.settings.TimeZones;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests the emails about the daily draw. */
class DrawMessagesTest extends MessageProducerFixture {

    private static final Scope BRANCH = new Scope("Science Library", "");
    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    @Test
    void refusedEntryIsDescribedInTheTimeZoneOfItsBranch() {
        var hours =
                new LibraryCommand.UsualHours(TimeZones.offsetTable(ZONE.getId(), node.gateway.now()), new TreeMap<>());
        does(
                Actor.SYSTEM,
                new LibraryCommand.SetOpeningHours(
                        BRANCH, Optional.of(hours), new TreeMap<>(), new TreeSet<>(), false));
        setRules(BRANCH, Map.of(BookingRule.DAILY_DRAW, 1, BookingRule.AHEAD_DAYS_MAX, 1));
        ZonedDateTime start = inHours(72).atZone(ZONE).withHour(9);
        var wish = new SeatCriteria(
                ANN,
                new Slot(start.toInstant(), start.plusHours(4).toInstant()),
                List.of(new SeatPreference(Optional.empty(), BRANCH, List.of(), Optional.empty())),
                PartyRequest.ALONE);
        does(student(ANN), new DrawCommand.EnterDraw(wish, List.of()));
        setRules(Scope.ALL, Map.of(BookingRule.MINUTES_MAX, 60));
        switchOn();

        node.clock.advance(
                Duration.between(node.gateway.now(), start.minusDays(1).toInstant()));

        awaitLetters(Kind.DRAW_REFUSED);
        assertThat(mail.letters.getFirst().library().zone()).isEqualTo(ZONE);
    }

    private void setRules(Scope place, Map<BookingRule, Integer> rules) {
        does(Actor.SYSTEM, new LibraryCommand.SetBookingRules(place, new TreeMap<>(rules)));
    }
}
