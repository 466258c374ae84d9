package dlsms.process;

import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * For tests that inject faults into one cluster, one after the other. When a test fails, this extension prints the
 * nodes' logs and skips the remaining tests, because the fault may still be in place. Register it in a static field.
 */
final class SharedClusterSteps implements TestWatcher, ExecutionCondition {

    private final Supplier<RealCluster> cluster;
    private Optional<String> failed = Optional.empty();

    SharedClusterSteps(Supplier<RealCluster> cluster) {
        this.cluster = cluster;
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        failed = Optional.of(context.getDisplayName());
        System.err.println(cluster.get().tailOfLogs());
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return failed.map(test -> ConditionEvaluationResult.disabled(test + " has failed on the same cluster"))
                .orElseGet(() -> ConditionEvaluationResult.enabled("no test has failed"));
    }
}
