package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.MessageDefaults;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.engine.port.ProposalOutcome;
import dlsms.feature.cluster.PipelinedWrites;
import dlsms.service.Call;
import dlsms.service.TestNode;
import dlsms.tier.Tier;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks with a real SMTP server that thousands of emails stay within their share of the hourly limit, and that offers
 * overtake them.
 */
@Tier.Release
class MailFloodTest {

    private static final int PEOPLE = 2_000;
    private static final int MAILS_PER_HOUR = 1_000;
    private static final int BULK_SHARE = 700;
    private static final int REMINDER_SHARE = 950;
    private static final Scope BRANCH = new Scope("Main", "");

    private static final String OFFER = "Seat .* is available.*";
    private static final String EARLY_REMINDER = "Reminder: .*";
    private static final String USUAL_REMINDER = "Your reservation .* starts at .*";

    private TestNode node;
    private MailedNode mail;
    private Slot slot;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = TestNode.empty(folder);
        Instant start = node.gateway
                .now()
                .truncatedTo(ChronoUnit.DAYS)
                .plus(Duration.ofDays(3).plusHours(9));
        slot = new Slot(start, start.plus(Duration.ofHours(4)));
        IntStream.rangeClosed(1, PEOPLE)
                .mapToObj(number -> new LibraryCommand.UserRow(
                        "p" + number,
                        UserChange.ofBasicFields(Optional.of("Somebody"), Optional.empty(), Optional.empty())
                                .with(ProfileField.EMAIL, Optional.of("p" + number + "@uni.example")),
                        ""))
                .gather(Gatherers.windowFixed(100))
                .forEach(rows -> does(new LibraryCommand.ImportUsers(rows, 1)));
        mail = new MailedNode(node, URI.create("https://seats.uni.example"), MAILS_PER_HOUR);
    }

    @AfterEach
    void stop() {
        mail.close();
        node.close();
    }

    @Test
    void resultsOfADrawAreSpreadOverHoursAndAnOfferOvertakesThem() {
        addSeats(PEOPLE / 2);
        setDefaults(24);
        does(new LibraryCommand.SetBookingRules(
                BRANCH,
                new TreeMap<>(Map.of(
                        BookingRule.DAILY_DRAW, 1, BookingRule.AHEAD_DAYS_MAX, 2, BookingRule.OFFER_MINUTES, 0))));
        var anySeat = List.of(new SeatPreference(Optional.empty(), BRANCH, List.of(), Optional.empty()));
        forEach(
                PEOPLE,
                number -> propose(
                        new Actor(new UserId(number), Role.STUDENT, ""),
                        new DrawCommand.EnterDraw(
                                new SeatCriteria(new UserId(number), slot, anySeat, PartyRequest.ALONE), List.of())));
        advanceTo(slot.start().minus(Duration.ofDays(2)));
        await().atMost(Duration.ofMinutes(5)).until(() -> read(MailFloodTest::hasEverybodyWonOrLost));
        mail.runRound();

        offerOvertakes(1, 1);
        sendDue();
        assertThat(mail.received()).hasSize(BULK_SHARE);

        for (int hour = 1; hour <= 2; hour++) {
            node.clock.advance(Duration.ofMinutes(65));
            sendDue();
            assertThat(mail.received().size()).isLessThanOrEqualTo((hour + 1) * BULK_SHARE);
        }
        // The winner who cancelled gets a confirmation, and the result only if it was sent before.
        // Likewise, a loser gets no result after an offer.
        assertThat(mail.received().size() - count(OFFER)).isBetween(PEOPLE - count(OFFER), PEOPLE + 1L);
        assertThat(queued()).isZero();
    }

    @Test
    void remindersOfAnImportStayWithinTheirShareAndOffersOvertakeThem() {
        addSeats(PEOPLE);
        setDefaults(0);
        IntStream.rangeClosed(1, PEOPLE)
                .mapToObj(number -> new ImportReservations.Row(
                        new UserId(number),
                        new SeatId(number),
                        slot,
                        Reservation.Status.CONFIRMED,
                        node.gateway.now().minus(Duration.ofDays(30)),
                        Optional.empty(),
                        Optional.of("old-" + number),
                        ImportReservations.Extras.NONE))
                .gather(Gatherers.windowFixed(100))
                .forEach(rows -> does(new ImportReservations(
                        rows, read(state -> state.lastIds().reservation()))));
        setDefaults(MessageDefaults.EARLY_REMINDER_HOURS_MAX);
        node.clock.advance(Duration.ofMinutes(1));
        sendDue();
        assertThat(mail.received())
                .as("after the import, and after turning the reminder on")
                .isEmpty();

        setDefaults(2);
        advanceTo(slot.start().minus(Duration.ofHours(2)));
        mail.runRound();
        waitFor(1);
        offerOvertakes(1, 1);
        sendDue();
        assertThat(mail.received()).hasSize(BULK_SHARE);
        long earlyReminders = count(EARLY_REMINDER);
        assertThat(earlyReminders).isEqualTo(BULK_SHARE - 1); // beside the offer; the cancellation can wait longer

        advanceTo(slot.start().minus(Duration.ofMinutes(15)));
        mail.runRound();
        waitFor(2);
        offerOvertakes(2, 2);
        sendDue();
        assertThat(mail.received()).hasSize(BULK_SHARE + REMINDER_SHARE);
        assertThat(count(USUAL_REMINDER)).isEqualTo(REMINDER_SHARE - 2); // beside the offer and that cancellation
        assertThat(count(EARLY_REMINDER)).as("too late now").isEqualTo(earlyReminders);

        waitFor(3);
        cancelOn(3);
        sendDue();
        assertThat(count(OFFER)).as("when the reminders have used their share").isEqualTo(3);
    }

    private static boolean hasEverybodyWonOrLost(LibraryState state) {
        return IntStream.rangeClosed(1, PEOPLE)
                .mapToObj(UserId::new)
                .noneMatch(user -> state.reservationsOf(user).isEmpty()
                        && state.waitlistOf(user).isEmpty());
    }

    /** Frees a seat while most of the people await an email, and checks that its offer doesn't wait for them. */
    private void offerOvertakes(int seat, int offerCount) {
        assertThat(queued()).isGreaterThan(PEOPLE * 9 / 10);
        int before = mail.received().size();
        cancelOn(seat);
        runUntil(() -> count(OFFER) == offerCount);
        assertThat(mail.received().size() - before).isLessThan(BULK_SHARE / 2);
    }

    private void waitFor(int seat) {
        var user = new UserId(PEOPLE - seat);
        does(new LibraryCommand.JoinWaitlist(
                user, Optional.of(new SeatId(seat)), "", Optional.of(slot.start()), Optional.of(slot.end())));
    }

    private void cancelOn(int seat) {
        Reservation held =
                read(state -> state.findOverlapping(new SeatId(seat), slot)).orElseThrow();
        PipelinedWrites.awaitAccepted(
                propose(new Actor(held.user(), Role.STUDENT, ""), new LibraryCommand.Cancel(held.id())));
    }

    private void addSeats(int count) {
        forEach(count, _ -> propose(Actor.SYSTEM, new LibraryCommand.AddSeat("Main", "Hall", false, false, false)));
        does(new LibraryCommand.SetBookingRules(BRANCH, new TreeMap<>(Map.of(BookingRule.OFFER_MINUTES, 0))));
    }

    private void setDefaults(int earlyReminderHours) {
        var defaults = new MessageDefaults("reminders:mail reservations:mail", earlyReminderHours);
        does(new LibraryCommand.ChangePlace(Scope.ALL, defaults.toChange()));
    }

    /** Runs until the queue is empty, or the hourly limit holds back what is left. */
    private void sendDue() {
        runUntil(this::isIdle);
    }

    private boolean isIdle() {
        Instant now = node.gateway.now();
        return mail.isQuiet()
                && read(state -> state.messages().findDue(MessageChannel.MAIL, now, 1)).stream()
                        .allMatch(next -> mail.isHeldBack(next.timeLeftAt(now)));
    }

    private void runUntil(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofMillis(5)).until(() -> {
            mail.runRound();
            return condition.call();
        });
    }

    private long count(String subjectPattern) {
        return mail.subjects().stream()
                .filter(subject -> subject.matches(subjectPattern))
                .count();
    }

    private int queued() {
        return read(state -> state.messages().size());
    }

    private void advanceTo(Instant time) {
        node.clock.advance(Duration.between(node.gateway.now(), time));
    }

    private void forEach(int count, IntFunction<Future<ProposalOutcome>> proposal) {
        IntStream.rangeClosed(1, count)
                .mapToObj(proposal)
                .gather(Gatherers.windowFixed(100))
                .forEach(answers -> answers.forEach(PipelinedWrites::awaitAccepted));
    }

    private void does(LibraryCommand command) {
        PipelinedWrites.awaitAccepted(propose(Actor.SYSTEM, command));
    }

    private Future<ProposalOutcome> propose(Actor actor, LibraryCommand command) {
        return PipelinedWrites.propose(node.gateway, actor, command);
    }

    private <R> R read(Function<LibraryState, R> query) {
        return node.gateway.read(Call.bySystem("", Duration.ofMinutes(1)), query);
    }
}
