package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Permission;
import dlsms.http.ApiMethodInvoker.Response;
import dlsms.service.Call;
import dlsms.service.methods.MethodRule;
import dlsms.service.methods.MethodRule.Callers;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls every method of both APIs with every role and with records of two branches, over gRPC and HTTP. The expected
 * results follow from the methods' descriptions in proto/.
 */
@Tier.All
class PermissionsIT {

    private static final String MAIN = "Main Library";

    /** The methods that show accounts, which belong to no branch. */
    private static final Set<String> OF_ACCOUNTS = Set.of("GetUser", "ListUsers", "GetMessageSettings");

    /** The methods for staff that show only what every student sees, or that need a file to affect anything. */
    private static final Set<String> WITHOUT_RECORDS = Set.of(
            "ExportSeats",
            "ExportOpeningHours",
            "FindHolidays",
            "ImportSeats",
            "ImportOpeningHours",
            "ImportBookingRules",
            "ExportBookingRules");

    private static WebNode node;
    private static ApiMethodInvoker transports;

    /** @param permissions the names of the permissions that the role should have */
    private record Holder(String name, JsonCalls calls, String permissions, boolean isEverywhere) {

        boolean has(MethodRule rule) {
            return permissions.contains(rule.permission().map(Permission::name).orElse("FULL"));
        }
    }

    private record Trial(Endpoint endpoint, Holder holder, BranchRecords records) {

        JsonObject request() {
            return records.request(endpoint);
        }

        boolean isOf(Set<String> methods) {
            return methods.contains(endpoint.method().getName());
        }

        boolean namesBranch() {
            return request().keySet().stream().anyMatch(BranchRecords.BRANCH_FIELDS::contains)
                    && !isOf(WITHOUT_RECORDS);
        }

        boolean namesUser() {
            return request().has("user") || request().has("user_id");
        }

        boolean worksThere() {
            return holder.isEverywhere() || records.branch().equals(MAIN);
        }

        /** Returns whether the call needs the method's permission, because it is not about the caller's own records. */
        boolean needsPermission() {
            return endpoint.rule().callers() == Callers.PERMITTED
                    || namesUser()
                    || Stream.of("reservation_id", "entry_id", "waitlist_id", "loan_id")
                            .anyMatch(request()::has);
        }

        boolean isForbidden() {
            return needsPermission() && (!holder.has(endpoint.rule()) || namesBranch() && !worksThere());
        }

        Response run() throws IOException {
            return transports.call(endpoint, holder.calls(), request());
        }

        @Override
        public String toString() {
            return endpoint + " by " + holder.name() + " in " + records.branch();
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        transports = new ApiMethodInvoker(node);
    }

    @AfterAll
    static void stop() {
        transports.close();
        node.close();
    }

    private static List<Holder> holders() {
        String inMain = "{'staff_of':{'branches':['" + MAIN + "'],'role':'%s'}}";
        return List.of(
                holder("student", "{}", "", false),
                holder("desk", inMain.formatted("DESK"), "DESK", false),
                holder("all-desks", "{'staff_of':{'all_branches':true,'role':'DESK'}}", "DESK", true),
                holder("analyst", inMain.formatted("ANALYST"), "REPORTS", false),
                holder("manager", inMain.formatted("MANAGER"), "DESK REPORTS MANAGE", false),
                holder(
                        "administrator",
                        "{'staff_of':{'role':'ADMINISTRATOR'}}",
                        "DESK REPORTS MANAGE ADMINISTER",
                        true),
                holder("operator", "{'role':'OPERATOR'}", "OPERATE", true),
                holder("blocked-staff", "{'role':'STAFF','blocked':true}", "", false),
                holder("staff", "{'role':'STAFF'}", "DESK REPORTS MANAGE ADMINISTER OPERATE FULL", true));
    }

    private static Holder holder(String name, String change, String permissions, boolean isEverywhere) {
        return new Holder(name, JsonCalls.account(node, name, change), permissions, isEverywhere);
    }

    @Test
    void eachRoleCanUseExactlyItsMethodsInItsBranches() throws IOException {
        List<BranchRecords> branches = List.of(
                BranchRecords.create(node, MAIN, "Mainly"), BranchRecords.create(node, "Science Library", "Sciency"));
        List<Holder> holders = holders();
        List<Trial> trials = Endpoint.all().stream()
                .filter(endpoint -> endpoint.rule().callers() != Callers.ANYBODY)
                .flatMap(endpoint -> holders.stream()
                        .flatMap(holder -> branches.stream().map(records -> new Trial(endpoint, holder, records))))
                .filter(trial -> trial.namesBranch()
                        || trial.namesUser()
                        || trial.records().branch().equals(MAIN))
                .toList();
        assertThat(trials).hasSizeGreaterThan(3_000);

        var softly = new SoftAssertions();
        long before = stateHash();
        for (Trial trial : trials.stream().filter(Trial::isForbidden).toList()) {
            assertRefused(softly, trial, trial.run());
        }
        softly.assertThat(stateHash()).as("the state after all forbidden calls").isEqualTo(before);
        // Reads come first, because the writes destroy the records.
        for (Trial trial : trials.stream()
                .filter(each -> !each.isForbidden())
                .sorted(Comparator.comparing(each -> each.endpoint().rule().effect()))
                .toList()) {
            assertAdmitted(softly, trial, trial.run());
        }
        softly.assertAll();
    }

    private static void assertRefused(SoftAssertions softly, Trial trial, Response answer) {
        boolean isAtTheDoor = trial.endpoint().rule().callers() == Callers.PERMITTED
                && !trial.holder().has(trial.endpoint().rule());
        // Otherwise an incomplete request may be refused for that reason first.
        if ((isAtTheDoor ? !answer.isForbidden() : answer.isOk())
                || answer.text().contains(trial.records().marker())) {
            softly.fail("%s is not refused: %s", trial, answer);
        }
    }

    private static void assertAdmitted(SoftAssertions softly, Trial trial, Response answer) {
        boolean isRead = trial.endpoint().rule().effect() == MethodRule.Effect.READS;
        // Some methods are only for one's own account, and a record that is gone belongs to no branch.
        if (answer.isForbidden()
                && trial.endpoint().rule().permission().isPresent()
                && (isRead || trial.holder().isEverywhere())) {
            softly.fail("%s is refused: %s", trial, answer);
        }
        boolean shows = answer.text().contains(trial.records().marker())
                || trial.namesUser() && answer.text().contains(trial.records().branch());
        if (shows && !trial.worksThere() && !trial.isOf(OF_ACCOUNTS)) {
            softly.fail("%s shows records of another branch: %s", trial, answer);
        }
    }

    private static long stateHash() {
        return node.testNode.gateway.read(Call.bySystem("", Duration.ofMinutes(1)), LibraryState::hash);
    }

    /** If this fails, copy target/permissions.md into docs/api/api.md. */
    @Test
    void manualListsEachMethodUnderItsPermission() throws IOException {
        Map<String, List<String>> rows = new LinkedHashMap<>();
        Endpoint.all().stream()
                .filter(endpoint ->
                        endpoint.route().isEmpty() && endpoint.name().startsWith("dlsms.v1."))
                .sorted(Comparator.comparing((Endpoint each) -> each.rule().callers() == Callers.PERMITTED)
                        .thenComparing(each -> each.rule().callers() != Callers.ANYBODY)
                        .thenComparing(each -> each.rule()
                                .permission()
                                .map(Permission::ordinal)
                                .orElse(-1)))
                .forEach(endpoint -> rows.computeIfAbsent(who(endpoint.rule()), any -> new ArrayList<>())
                        .add("`" + endpoint.method().getName() + "`"));
        String table = rows.entrySet().stream()
                .map(row -> "| " + row.getKey() + " | " + String.join(", ", row.getValue()) + " |\n")
                .collect(Collectors.joining("", "| caller | methods |\n|---|---|\n", ""));
        Files.writeString(Path.of("target/permissions.md"), table);

        assertThat(Files.readString(Path.of("docs/api/api.md"))).contains(table);
    }

    private static String who(MethodRule rule) {
        Optional<String> permission =
                rule.permission().map(each -> "`" + each.name().toLowerCase(Locale.ROOT) + "`");
        return switch (rule.callers()) {
            case ANYBODY -> "anybody";
            case PERMITTED -> "only with " + permission.orElseThrow();
            case SIGNED_IN, SIGNED_IN_BEFORE ->
                "signed in"
                        + permission
                                .map(name -> "; for another user with " + name)
                                .orElse("");
        };
    }
}
