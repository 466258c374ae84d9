package dlsms.feature.cluster;

import dlsms.core.model.Actor;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.Library;
import dlsms.feature.settings.TimeZones;
import dlsms.integration.auth.FastPasswords;
import dlsms.service.Call;
import dlsms.service.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Adds the sample data to a single node. It proposes all commands at once, so that they share a few disk writes.
 * {@link Bootstrap} waits for each command, because the leader of a real cluster can change.
 */
public final class SampleDataLoader {

    private SampleDataLoader() {}

    public static void addMissing(Gateway gateway) {
        List<SampleData.MissingRecord> missing =
                gateway.read(call(), state -> SampleData.findMissing(state, FastPasswords.SAMPLE_HASH));
        Stream<LibraryCommand> settings = missing.isEmpty() ? Stream.empty() : settings(gateway.now());
        Stream.concat(missing.stream().map(SampleData.MissingRecord::command), settings)
                .map(command -> PipelinedWrites.propose(gateway, Actor.SYSTEM, command))
                .toList()
                .forEach(PipelinedWrites::awaitAccepted);
    }

    /** Like a trial's branches, the library has a time zone and lets one student hold many seats. */
    private static Stream<LibraryCommand> settings(Instant now) {
        var utc = new LibraryCommand.UsualHours(TimeZones.offsetTable("UTC", now), new TreeMap<>());
        return Stream.of(
                Library.MANY_SEATS,
                new LibraryCommand.SetOpeningHours(
                        Scope.ALL, Optional.of(utc), new TreeMap<>(), new TreeSet<>(), false));
    }

    private static Call call() {
        return Call.bySystem("", Duration.ofMinutes(1));
    }
}
