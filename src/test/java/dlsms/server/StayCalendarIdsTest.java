package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import biweekly.component.VEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.SeatAnswer;
import dlsms.service.Call;
import dlsms.service.OneNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the UIDs of calendar events are unique, and that they never change. */
class StayCalendarIdsTest {

    @TempDir
    private Path folder;

    @Test
    void staysKeepTheirIdsThroughAnUpgradeAMoveARecoveryAndARestore() throws IOException {
        Path old = folder.resolve("old");
        try (var node = OneNode.ofTheFirstLevel(old)) {
            Instant start = Instant.now().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.HOURS);
            var reserve =
                    new SeatCommand.Reserve(new UserId(1), new SeatId(1), new Slot(start, start.plusSeconds(3_600)));
            node.gateway
                    .propose(Call.bySystem("", Duration.ofMinutes(1)), reserve, SeatAnswer::outcome)
                    .join();
        }
        String id;
        try (var node = ServedFolder.start(old, Map.of())) {
            node.awaitNewestLevel();
            node.reserve(2, 2);
            id = id(node, 2);
            assertThat(id).matches("[0-9a-f-]{36}");
            node.ok("POST /v1/reservations/1:move", "{'seat_id':3}");
            node.ok("POST /v1/reservations/2:move", "{'seat_id':4}");
        }
        ServedFolder.recover(old);

        try (var node = restored(ServedFolder.backUpStopped(old), "new")) {
            assertThat(id(node, 1)).isEqualTo("reservation-1@dlsms");
            assertThat(id(node, 2)).isEqualTo(id);
            VEvent event = node.events(2).getFirst();
            assertThat(List.of(event.getUrl().getValue(), event.getDescription().getValue()))
                    .containsOnly(ServedFolder.SITE + "/#mine/2");
        }
    }

    @Test
    void numberThatIsAssignedAgainAfterARestoreGetsAnotherId() throws IOException {
        OneNode.withSampleData(folder.resolve("old")).close();
        Path backup = ServedFolder.backUpStopped(folder.resolve("old"));

        try (var first = restored(backup, "first");
                var second = restored(backup, "second")) {
            assertThat(first.reserve(1, 1)).isEqualTo(second.reserve(1, 1));
            assertThat(id(first, 1)).isNotEqualTo(id(second, 1));
        }
    }

    private ServedFolder restored(Path backup, String name) {
        Path data = folder.resolve(name);
        DataTools.restore(
                new DataTools.Restoring(backup, data, Optional.empty(), Optional.empty(), false),
                Optional.empty(),
                true);
        return ServedFolder.start(data, Map.of());
    }

    private static String id(ServedFolder node, int user) {
        return node.events(user).getFirst().getUid().getValue();
    }
}
