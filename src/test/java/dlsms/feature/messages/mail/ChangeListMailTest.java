package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Changes;
import dlsms.feature.messages.delivery.MessageProducerFixture;
import dlsms.service.Call;
import dlsms.tier.Tier;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests with a real SMTP server that a list of changes sends each person one email. */
@Tier.All
class ChangeListMailTest extends MessageProducerFixture {

    private static final int RESERVATIONS = 20;
    private static final String REASON = "New carpet";

    private MailedNode mailed;

    @BeforeEach
    void startMail() {
        mailed = new MailedNode(node, URI.create("https://seats.uni.example"), 1_000);
    }

    @AfterEach
    void stopMail() {
        mailed.close();
    }

    @Test
    void twentyCancellationsAreOneListWithOneReason() throws Exception {
        assertOneListEach(Changes::cancel);
    }

    @Test
    void twentyMovesAreOneListWithOneReason() throws Exception {
        assertOneListEach(Changes::toSimilarSeat);
    }

    private void assertOneListEach(Function<Reservation, ChangeReservations.Change> change) throws Exception {
        List<ChangeReservations.Change> changes = new ArrayList<>();
        for (int day = 0; day < RESERVATIONS; day++) {
            changes.add(change.apply(reserve(ANN, 7 + day % 2, 3 + 24 * day)));
            changes.add(change.apply(reserve(BEN, 7, 5 + 24 * day)));
        }
        sendAll();
        int sentBefore = mailed.received().size();

        does(Actor.SYSTEM.withReason(REASON), new ChangeReservations(changes));
        sendAll();

        List<String> texts = new ArrayList<>();
        for (Part email : mailed.received()) {
            texts.add(plainText(email));
        }
        assertThat(texts).hasSize(sentBefore + 2);
        texts.removeIf(text -> !text.contains(REASON));
        assertThat(texts).hasSize(2);
        for (String text : texts) {
            assertThat(text).containsOnlyOnce(REASON);
            assertThat(text.lines().filter(line -> line.contains(" – ")).count())
                    .isBetween((long) RESERVATIONS, RESERVATIONS + 1L);
        }
    }

    private Reservation reserve(UserId user, int seat, int hoursAhead) {
        var slot = new Slot(inHours(hoursAhead), inHours(hoursAhead + 1));
        return ((Outcome.Reserved) does(Actor.SYSTEM, new LibraryCommand.Reserve(user, new SeatId(seat), slot)))
                .reservation();
    }

    private static String plainText(Part part) throws Exception {
        return part.getContent() instanceof Multipart parts
                ? plainText(parts.getBodyPart(0))
                : part.getContent().toString();
    }

    private void sendAll() {
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            mailed.runRound();
            return node.gateway.read(
                    Call.bySystem("", Duration.ofSeconds(20)),
                    state -> state.messages().size() == 0);
        });
    }
}
