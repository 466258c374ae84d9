package dlsms.feature.presence;

import static dlsms.http.LaneLibrary.resultOf;
import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests entrance gates, which may report a passage twice or an hour late, and whose keys permit nothing else. */
class GatesTest {

    private String key;

    private WebNode node;
    private LaneLibrary lane;
    private int seat;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        lane = new LaneLibrary(node);
        seat = lane.addSeat("'area':'A'");
        lane.setRules("'presence':'desk','away_minutes':30,'no_shows_max':1,'pause_days':7");
        lane.setCard(ALICE, "04A1");
        key = lane.createDeviceKey("GATE", "");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private String pass(String direction, Instant time) {
        return pass("04A1", direction, time);
    }

    private String pass(String card, String direction, Instant time) {
        return resultOf(lane.postAnonymously(
                "/v1/passages",
                "{'key':'%s','card':'%s','direction':'%s','time':'%s'}".formatted(key, card, direction, time)));
    }

    private Instant now() {
        return node.testNode.clock.now();
    }

    @Test
    void duplicateAndOutdatedGatePassagesAreIgnored() {
        String hers = lane.reserve(ALICE, seat);
        assertThat(resultOf(lane.postAs(ALICE, hers + ":checkIn", "{}"))).isEqualTo("DESK_NEEDED");
        Instant entered = now();
        assertThat(pass("IN", entered)).isEqualTo("CHECKED_IN");
        assertThat(pass("IN", entered)).isEqualTo("OUTDATED");
        Instant left = now();
        assertThat(pass("OUT", left)).isEqualTo("BREAK_STARTED");
        assertThat(pass("IN", now())).isEqualTo("CHECKED_IN");
        assertThat(pass("OUT", left)).isEqualTo("OUTDATED");
        assertThat(pass("OUT", now().plusSeconds(3_600))).isEqualTo("BAD_TIME");
        assertThat(lane.get(ALICE, hers).get("proof").getAsString()).isEqualTo("gate");
        assertThat(pass("OUT", now())).isEqualTo("BREAK_STARTED");
        lane.advanceAndAwait(31, hers, "COMPLETED");
    }

    @Test
    void userCanSitDownOnlyBetweenEnteringAndLeaving() {

        assertThat(pass("IN", now())).isEqualTo("NOTHING_DUE");
        lane.postAs(ALICE, LaneLibrary.path(lane.sitDown(ALICE, seat)) + ":end", "{}");
        pass("OUT", now());
        assertThat(resultOf(lane.sitDown(ALICE, seat))).isEqualTo("DESK_NEEDED");
    }

    @Test
    void userWhoEnteredBeforeReservingIsCheckedInWithoutAPresenceRule() {
        lane.setRules("'presence':'none'");
        assertThat(pass("IN", now())).isEqualTo("NOTHING_DUE");

        lane.advanceAndAwait(20, lane.reserve(ALICE, seat), "CHECKED_IN");
    }

    @Test
    void lateEntryReportRemovesTheNoShowButKeepsTheNextReservation() {
        String hers = lane.reserve(ALICE, seat);
        Instant entered = now();
        lane.advanceAndAwait(60, hers, "NO_SHOW");
        assertThat(resultOf(lane.reserve(ALICE, seat, Duration.ofDays(1), ""))).isEqualTo("PAUSED");
        String his = lane.reserve(BOB, seat);
        assertThat(pass("IN", entered)).isEqualTo("NOTHING_DUE");
        assertThat(resultOf(lane.get(BOB, his))).isEqualTo("CONFIRMED");
        assertThat(resultOf(lane.reserve(ALICE, seat, Duration.ofDays(1), ""))).isEqualTo("CONFIRMED");
    }

    @Test
    void lateEntryReportRestoresTheSeatIfItIsStillFree() {
        String hers = lane.reserve(ALICE, seat);
        Instant entered = now();
        lane.advanceAndAwait(60, hers, "NO_SHOW");
        assertThat(pass("IN", entered)).isEqualTo("CHECKED_IN");
        assertThat(resultOf(lane.reserve(BOB, seat, Duration.ZERO, ""))).isEqualTo("SEAT_TAKEN");
    }

    @Test
    void lateEntryReportOfAGuestWhoHasDeclinedRemovesTheHostsPenalty() {
        lane.setRules("'presence':'none','away_minutes':30,'late_return_counts':true,'no_shows_max':1");
        lane.setCard(BOB, "B2");
        int room = lane.addSeat("'area':'A','features':['group_room'],'people':4");
        String meeting = LaneLibrary.path(lane.reserve(ALICE, room, Duration.ZERO, ",'guests':['S2021002']"));
        lane.postAs(BOB, meeting + ":answer", "{'accept':true}");
        Instant guestEntered = now();
        pass("IN", now());
        assertThat(pass("OUT", now())).isEqualTo("BREAK_STARTED");
        lane.postAs(BOB, meeting + ":answer", "{'accept':false}");
        pass("B2", "IN", now());
        lane.advanceAndAwait(31, meeting, "COMPLETED");
        assertThat(resultOf(lane.reserve(ALICE, seat, Duration.ofDays(1), ""))).isEqualTo("PAUSED");

        pass("B2", "IN", guestEntered);

        assertThat(resultOf(lane.reserve(ALICE, seat, Duration.ofDays(1), ""))).isEqualTo("CONFIRMED");
    }

    @Test
    void deviceKeyWorksOnlyForItsKindAndIsRevokedBySignOut() {
        assertThat(resultOf(lane.postAnonymously("/v1/presence:code", "{'key':'%s'}".formatted(key))))
                .isEqualTo("DEVICE_KEY_INVALID");
        lane.postAsStaff("/v1/users/student:api:Door:signOut", "{}");
        assertThat(pass("IN", now())).isEqualTo("DEVICE_KEY_INVALID");
        key = lane.createDeviceKey("SCREEN", "A");
        assertThat(pass("IN", now())).isEqualTo("DEVICE_KEY_INVALID");
    }

    @Test
    void documentedGateClientRetriesUntilPassagesAreAccepted(@TempDir Path folder) throws Exception {
        String hers = lane.reserve(ALICE, seat);
        Process refused = client(folder, "an old key", "IN 04A1\n");
        try {
            assertThat(refused.errorReader().readLine()).startsWith("Will try again");
        } finally {
            refused.destroyForcibly().waitFor();
        }
        Process working = client(folder, key, "noise\nIN 0000\nUP 04A1\nOUT 04A1\n");
        try {
            assertThat(working.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(working.inputReader().lines()).containsExactly("CHECKED_IN", "CARD_UNKNOWN", "BREAK_STARTED");
        } finally {
            working.destroyForcibly();
        }
        assertThat(lane.get(ALICE, hers).get("proof").getAsString()).isEqualTo("gate");
    }

    private Process client(Path folder, String itsKey, String cards) throws IOException {
        Assumptions.assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")));
        String program = Files.readString(Path.of("docs/using/gate.py"));
        assertThat(program.lines()).hasSizeLessThanOrEqualTo(30);
        var builder = new ProcessBuilder("/usr/bin/python3", "-c", program)
                .directory(folder.toFile())
                .redirectInput(Files.writeString(folder.resolve("cards"), cards).toFile());
        builder.environment().putAll(Map.of("DLSMS", node.uri("").toString(), "DLSMS_KEY", itsKey));
        return builder.start();
    }
}
