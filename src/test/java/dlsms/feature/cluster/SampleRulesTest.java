package dlsms.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Role;
import dlsms.feature.settings.TimeZones;
import dlsms.service.Call;
import dlsms.service.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the settings that the leader maintains automatically: sample rules and time zone tables. */
class SampleRulesTest {

    private TestNode node;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = TestNode.empty(folder);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static Call call() {
        return Call.bySystem("", Duration.ofSeconds(20));
    }

    private <T> T read(Function<LibraryState, T> look) {
        return node.gateway.read(call(), look);
    }

    private void does(LibraryCommand command) {
        node.gateway.propose(call(), command);
    }

    @Test
    void sampleRulesAreSetOnceTheSampleDataExists() {
        var rules = new SampleRules(node.gateway);
        rules.proposeMissing();
        boolean none = read(state -> state.rules().all().isEmpty());
        assertThat(none).isTrue();

        does(new LibraryCommand.Register(SampleData.FIRST_STUDENT_ID, "Alice", "hash", Role.STUDENT));
        await().until(() -> {
            rules.proposeMissing();
            return read(state -> !state.rules().all().isEmpty()
                    && state.calendars().get(Scope.ALL).isPresent());
        });
    }

    @Test
    void outdatedTimeZoneTableIsRenewed() {
        var old = new ZoneOffsets(
                "Europe/Berlin", "1999a", List.of(new ZoneOffsets.Change(Instant.EPOCH, 0)), Instant.EPOCH);
        does(new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.of(new LibraryCommand.UsualHours(Optional.of(old), new TreeMap<>())),
                new TreeMap<>(),
                new TreeSet<>(),
                false));

        new TimeZones(node.gateway).renewIfDue();
        await().until(() -> !zone().equals(old));
        assertThat(zone())
                .isEqualTo(TimeZones.offsetTable("europe/berlin", node.gateway.now())
                        .orElseThrow());
        assertThat(zone().changes().size()).as("summer and winter, for years").isGreaterThan(10);
    }

    private ZoneOffsets zone() {
        return read(state -> state.calendars().get(Scope.ALL).flatMap(OpeningHours::zone))
                .orElseThrow();
    }
}
