package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the exceptions that two invariants make for skipped time are no wider than necessary. */
class LibraryTimeTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final LibraryTime time = new LibraryTime();

    @Test
    void entryKeepsItsTimestampWhenAppliedAfterATimeSkip() {
        time.skip(HOUR);
        List<LogEntry> first = apply(1, new LibraryCommand.Tick());
        time.skip(HOUR);

        assertThat(apply(1, new LibraryCommand.Tick())).isEqualTo(first);
        assertThat(apply(2, new LibraryCommand.Tick()).getFirst().stampMicros()).isEqualTo(7_200_000_000L);
        assertThat(time.between(1, 2)).isEqualTo(HOUR);
    }

    @Test
    void timeGoesBackOnlyOnAnExplicitCommand() {
        Instant now = Instant.EPOCH.plus(HOUR);
        time.skip(HOUR);
        apply(1, new LibraryCommand.Tick());
        apply(2, new LibraryCommand.SetTimeBack(Instant.EPOCH));
        apply(3, new LibraryCommand.Tick());

        assertThat(time.earliest(now, 1, 1)).isEqualTo(now);
        assertThat(time.earliest(now, 2, 2)).isEqualTo(Instant.EPOCH);
        assertThat(time.earliest(now, 3, 3)).isEqualTo(now);
        assertThat(time.between(1, 3)).isEqualTo(HOUR);
    }

    @Test
    void invariantsMakeNoExceptionsInARunWithoutSkippedTime() {
        apply(1, new LibraryCommand.SetTimeBack(Instant.EPOCH.minus(HOUR)));
        apply(2, new LibraryCommand.Tick());

        assertThat(time.earliest(Instant.EPOCH, 1, 2)).isEqualTo(Instant.EPOCH);
        assertThat(time.between(1, 2)).isZero();
    }

    private List<LogEntry> apply(long index, LibraryCommand command) {
        byte[] encoded = CommandCodec.encode(new Request("", Actor.SYSTEM, command));
        return time.shift(List.of(new LogEntry(new LogPosition(1, index), LogEntry.Kind.COMMAND, 0, encoded, 0)));
    }
}
