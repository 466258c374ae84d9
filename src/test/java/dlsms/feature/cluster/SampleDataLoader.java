package dlsms.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.integration.auth.FastPasswords;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Adds the sample data to a single node. It proposes all commands at once, so that they share a few disk writes.
 * {@link Bootstrap} waits for each command, because the leader of a real cluster can change.
 */
public final class SampleDataLoader {

    private SampleDataLoader() {}

    public static void addMissing(Gateway gateway) {
        List<SampleData.MissingRecord> missing =
                valueOf(gateway.read(call(), state -> SampleData.findMissing(state, FastPasswords.SAMPLE_HASH)));
        List<CompletableFuture<Result<Outcome>>> answers = missing.stream()
                .map(record -> gateway.propose(call(), record.command(), CommandAnswer::outcome))
                .toList();
        answers.forEach(answer -> assertThat(valueOf(answer)).isNotInstanceOf(Outcome.Rejected.class));
    }

    private static Call call() {
        return Call.bySystem("", Duration.ofMinutes(1));
    }

    private static <T> T valueOf(CompletableFuture<Result<T>> answer) {
        return switch (answer.join()) {
            case Result.Ok<T> ok -> ok.value();
            case Result.Failed<T> failed -> throw new IllegalStateException("no sample data: " + failed);
        };
    }
}
