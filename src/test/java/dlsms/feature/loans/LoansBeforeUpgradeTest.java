package dlsms.feature.loans;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.LoanPlace;
import dlsms.core.model.Scope;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Result;
import dlsms.service.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Older nodes don't support loans, so no loan command may reach the log until the cluster level is raised. */
class LoansBeforeUpgradeTest {

    @Test
    void loanCommandsAreRefusedAndListsAreEmptyBeforeTheUpgrade(@TempDir Path folder) {
        try (TestNode one = TestNode.atFirstLevel(folder)) {
            Call call = Call.bySystem("", Duration.ofSeconds(20));
            var basement = new Scope("Main Library", "Basement");
            List<Result<?>> refused = List.of(
                    one.useCases
                            .loans()
                            .addPlaces(call, basement, LoanPlace.Kind.LOCKER, "1-9", List.of())
                            .join(),
                    one.useCases.allocations().apply(call, 1, List.of(1), false).join(),
                    one.useCases
                            .allocations()
                            .enterNumber(call, 1, "1 2 3 4 5", false)
                            .join());
            assertThat(refused)
                    .allMatch(result -> result instanceof Result.Failed<?> failed
                            && failed.failure() instanceof Failure.UpgradeUnderWay
                            && failed.index() == 0);
            assertThat(((Result.Ok<List<AllocationView>>)
                                    one.useCases.allocations().list(call).join())
                            .value())
                    .isEmpty();
        }
    }
}
