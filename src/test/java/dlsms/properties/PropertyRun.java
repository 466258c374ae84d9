package dlsms.properties;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs one property with a given seed. jqwik keeps static state, so each thread of {@link PropertyCampaign} loads this
 * class and jqwik by a class loader of its own and calls the two public methods by reflection.
 */
public final class PropertyRun {

    private static final Logger JQWIK = Logger.getLogger("net.jqwik");

    static {
        JQWIK.setLevel(Level.WARNING); // suppresses a note about its database on every run
    }

    private static String seed = "";
    private static int tries;

    private PropertyRun() {}

    /** Returns the jqwik ids of a class's properties. */
    public static List<String> propertiesOf(String className) {
        TestPlan plan = LauncherFactory.create().discover(request(selectClass(className)));
        return plan.getRoots().stream()
                .flatMap(root -> plan.getDescendants(root).stream())
                .filter(TestIdentifier::isTest)
                .map(TestIdentifier::getUniqueId)
                .toList();
    }

    /** Runs a property. Returns the number of tries and, if it failed, jqwik's report with the shrunk sample. */
    public static List<String> run(String property, String withSeed) {
        seed = withSeed;
        var report = new Report();
        try {
            LauncherFactory.create().execute(request(selectUniqueId(property)), report);
        } finally {
            seed = "";
        }
        return report.failed ? List.of("" + tries, report.text.toString()) : List.of("" + tries);
    }

    private static LauncherDiscoveryRequest request(DiscoverySelector selector) {
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(selector)
                .filters(EngineFilter.includeEngines("jqwik"))
                .configurationParameter("jqwik.database", "")
                .configurationParameter("jqwik.reporting.usejunitplatform", "true")
                .configurationParameter("jqwik.reporting.onlyfailures", "true")
                .build();
    }

    private static final class Report implements TestExecutionListener {
        private final StringBuilder text = new StringBuilder();
        private boolean failed;

        @Override
        public void reportingEntryPublished(TestIdentifier property, ReportEntry entry) {
            entry.getKeyValuePairs()
                    .values()
                    .forEach(value -> text.append(value).append('\n'));
        }

        @Override
        public void executionFinished(TestIdentifier property, TestExecutionResult result) {
            failed |= result.getStatus() != TestExecutionResult.Status.SUCCESSFUL;
            result.getThrowable().ifPresent(cause -> text.append(cause).append('\n'));
        }
    }

    /** A hook on all properties that applies the seed passed to {@link PropertyRun#run}, if there is one. */
    public static final class Seed implements AroundPropertyHook {

        @Override
        public PropagationMode propagateTo() {
            return PropagationMode.ALL_DESCENDANTS;
        }

        @Override
        public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
            Optional.of(seed).filter(given -> !given.isEmpty()).ifPresent(given -> {
                context.attributes().setSeed(given);
                context.attributes().setAfterFailure(AfterFailureMode.RANDOM_SEED);
            });
            PropertyExecutionResult result = property.execute();
            tries = result.countTries();
            return result;
        }
    }
}
