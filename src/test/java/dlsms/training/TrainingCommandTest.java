package dlsms.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TrainingCommandTest {

    /** Otherwise the other founding nodes would wait forever, and so would the package installation. */
    @Test
    void trainingRunFailsIfANodeCannotStart() {
        var waiting = new CompletableFuture<Integer>();
        var failed = CompletableFuture.<Integer>failedFuture(new IOException("port 4711 is in use"));
        assertThatThrownBy(() -> TrainingCommand.awaitAll(List.of(waiting, failed)))
                .hasRootCauseMessage("port 4711 is in use");
    }

    @Test
    void resultsAreReturnedInTaskOrder() throws Exception {
        var late = new CompletableFuture<Integer>();
        var second = CompletableFuture.completedFuture(2);
        Thread.ofVirtual().start(() -> late.complete(1));
        assertThat(TrainingCommand.awaitAll(List.of(late, second))).containsExactly(1, 2);
    }
}
