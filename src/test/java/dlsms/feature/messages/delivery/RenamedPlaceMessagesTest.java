package dlsms.feature.messages.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageText;
import dlsms.feature.notices.NoticeList;
import dlsms.service.Call;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RenamedPlaceMessagesTest extends MessageProducerFixture {

    private static final Scope AREA = new Scope("Main Library", "Silent Study Zone");

    @BeforeEach
    void renameTheArea() {
        var naming = new PlaceDetails.Change(
                Optional.of("Great Hall"), Optional.empty(), Optional.empty(), Optional.empty());
        does(Actor.SYSTEM, new LibraryCommand.ChangePlace(AREA, naming));
        switchOn();
    }

    @Test
    void suspensionNamesTheAreaInTheEmailAndOnThePage() {
        var rules = Map.of(BookingRule.NO_SHOWS_MAX, 1, BookingRule.PAUSE_ONLY_HERE, 1);
        does(Actor.SYSTEM, new LibraryCommand.SetBookingRules(AREA, new TreeMap<>(rules)));
        reserve(ANN, node.gateway.now());
        node.clock.advance(Duration.ofMinutes(20));
        does(Actor.SYSTEM, new LibraryCommand.Tick());
        awaitAllSent();

        assertThat(mail.letters)
                .flatMap(MessageContent::parts)
                .map(letter -> MessageText.of(letter).subject())
                .anyMatch(subject -> subject.contains("reserve in Great Hall"));
        var notices = new NoticeList(node.gateway, node.personalNotices());
        assertThat(notices.list(Call.bySystem("", MessageDispatcher.TIMEOUT), ANN))
                .map(PersonalNotice::reason)
                .contains("Great Hall");
    }

    @Test
    void loanNamesTheArea() {
        LocalDate day = LocalDate.ofInstant(node.gateway.now(), ZoneOffset.UTC).plusDays(1);
        does(
                Actor.SYSTEM,
                new LoanCommand.AddLoanPlaces(
                        AREA.branch(), AREA.area(), LoanPlace.Kind.LOCKER, List.of("L1"), List.of()));
        does(Actor.SYSTEM, new LoanCommand.Lend(1, ANN, new RuleTerms.Days(day, day.plusDays(30)), 0, false));
        awaitAllSent();

        assertThat(MessageText.of(mail.letters.getFirst()).details()).anyMatch(line -> line.contains("Great Hall"));
    }
}
