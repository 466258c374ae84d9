package dlsms.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaMethodReference;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Checks imports, library use and purity against the package table in docs/contributing/architecture.md. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {

    private static final String BASE = "dlsms.";

    /** Maps package prefixes to library names, longest prefix first. No other library is allowed, except the JDK. */
    private static final Map<String, String> LIBRARIES = new LinkedHashMap<>();

    static {
        LIBRARIES.put("io.grpc.netty.", "netty");
        LIBRARIES.put("io.netty.", "netty");
        LIBRARIES.put("io.grpc.", "grpc");
        LIBRARIES.put("com.google.rpc.", "protobuf");
        LIBRARIES.put("com.google.protobuf.", "protobuf");
        LIBRARIES.put("com.google.api.", "protobuf");
        LIBRARIES.put("com.google.gson.", "gson");
        LIBRARIES.put("io.vertx.", "vertx");
        LIBRARIES.put("com.google.zxing.", "zxing");
        LIBRARIES.put("com.google.common.util.concurrent.ListenableFuture", "grpc");
        LIBRARIES.put("org.rocksdb.", "rocksdb");
        LIBRARIES.put("picocli.", "picocli");
        LIBRARIES.put("io.micrometer.", "micrometer");
        LIBRARIES.put("com.nimbusds.", "jwt");
        LIBRARIES.put("at.favre.lib.", "bcrypt");
        LIBRARIES.put("com.eatthepath.otp.", "otp");
        LIBRARIES.put("com.nulabinc.zxcvbn.", "zxcvbn");
        LIBRARIES.put("com.unboundid.", "unboundid");
        LIBRARIES.put("org.bouncycastle.", "bouncycastle");
        LIBRARIES.put("org.slf4j.", "slf4j");
        LIBRARIES.put("ch.qos.logback.", "logback");
        LIBRARIES.put("org.jdbi.", "jdbi");
        LIBRARIES.put("org.commonmark.", "commonmark");
        LIBRARIES.put("org.postgresql.", "postgresql");
        LIBRARIES.put("com.zaxxer.hikari.", "hikari");
        LIBRARIES.put("org.flywaydb.", "flyway");
        LIBRARIES.put("io.lettuce.", "lettuce");
        LIBRARIES.put("org.apache.commons.csv.", "csv");
        LIBRARIES.put("com.ibm.icu.", "icu");
        LIBRARIES.put("biweekly.", "biweekly");
        LIBRARIES.put("jakarta.mail.", "mail");
        LIBRARIES.put("jakarta.activation.", "mail");
        LIBRARIES.put("org.eclipse.angus.", "mail");
        LIBRARIES.put("org.dhatim.fastexcel.", "fastexcel");
    }

    /** The JDK packages that pure packages may use. Time values are allowed; see {@link #NONDETERMINISTIC_CALLS}. */
    private static final Set<String> PURE = Set.of(
            "java.lang",
            "java.lang.invoke",
            "java.lang.runtime",
            "java.util",
            "java.util.function",
            "java.util.stream",
            "java.util.random",
            "java.util.zip",
            "java.util.regex",
            "java.time",
            "java.time.format",
            "java.time.temporal",
            "java.nio.charset",
            "java.math",
            "java.io");

    /** Deterministic classes from JDK packages whose other classes depend on files, the locale or randomness. */
    private static final Set<String> PURE_CLASSES = Set.of(
            "java.nio.ByteBuffer",
            "java.text.Normalizer",
            "java.text.Normalizer$Form",
            "java.security.MessageDigest",
            "java.security.NoSuchAlgorithmException");

    private static final Set<String> UNORDERED = Set.of(
            "java.util.HashMap",
            "java.util.HashSet",
            "java.util.IdentityHashMap",
            "java.util.WeakHashMap",
            "java.util.Random",
            "java.lang.Thread",
            "java.lang.System",
            "java.lang.Runtime",
            "java.util.Timer");

    /** Methods that read the clock, use randomness or have an iteration order that differs between runs. */
    private static final Set<String> NONDETERMINISTIC_CALLS = Set.of(
            "java.time.Instant.now",
            "java.time.LocalDateTime.now",
            "java.time.LocalDate.now",
            "java.time.ZonedDateTime.now",
            "java.time.OffsetDateTime.now",
            "java.lang.Math.random",
            "java.util.UUID.randomUUID",
            "java.util.Set.of",
            "java.util.Set.copyOf",
            "java.util.Map.of",
            "java.util.Map.copyOf",
            "java.util.Map.ofEntries",
            "java.util.random.RandomGenerator.getDefault",
            "java.util.stream.Collectors.toSet",
            "java.util.stream.Collectors.toMap",
            "java.util.stream.Collectors.groupingBy");

    private static final Set<String> PURE_PACKAGES = Set.of(
            "raft", "rules", "model", "model.command", "model.state", "model.value", "hours", "lot", "time", "hash");

    /** Other classes of the rules are public only because a higher layer needs them. */
    private static final Set<String> RULE_ENTRY_POINTS = Set.of(
            "LibraryRules",
            "DeadlineRestarts",
            "Decision",
            "Preconditions",
            "BookingRuleChecks",
            "SlotRules",
            "EndChoices",
            "StartChoices",
            "SeatPreferences",
            "DoorAccess",
            "DisplacedRequests",
            "HoursChange",
            "ImportConflicts",
            "RuleTrial",
            "RuleConflicts",
            "DrawExclusions",
            "ExpiredPersonalData");

    private final PackageTable table = PackageTable.read();
    // The classes under test, imported once because that takes longer than all the tests. Of the generated code only
    // the service stubs are read, because it is many times larger than ours. The field is not static, so that later
    // tests get the memory back.
    private final JavaClasses classes = new ClassFileImporter()
            .withImportOption(file -> !file.contains("/dlsms/wire/") || file.contains("Grpc"))
            .importPath("target/classes");

    @Test
    void packageTableListsExactlyTheExistingPackages() {
        Set<String> found = new TreeSet<>();
        classes.stream().filter(this::ours).forEach(each -> found.add(home(each)));

        assertThat(found).isEqualTo(table.rows().keySet());
    }

    @Test
    void everyPackageIsDescribed() {
        assertThat(classes.stream()
                        .filter(each -> ours(each) && !home(each).equals("wire"))
                        .map(each -> each.getPackageName().replace('.', '/'))
                        .distinct()
                        .map(folder -> Path.of("src/main/java", folder, "package-info.java")))
                .allSatisfy(file -> assertThat(file).content().startsWith("/**").contains("{@link "));
    }

    @Test
    void packagesImportOnlyWhatTheTableAllows() {
        assertThat(violations((from, to) -> ours(to)
                        && !home(to).equals(home(from))
                        && !(home(to).equals("threads") && !pure(from))
                        && !table.importsOf(home(from)).contains(home(to))))
                .isEmpty();
    }

    @Test
    void codeOutsideTheRulesUsesOnlyTheirEntryPoints() {
        assertThat(violations((from, to) -> ours(to)
                        && home(to).equals("rules")
                        && !home(from).equals("rules")
                        && !RULE_ENTRY_POINTS.contains(to.getName().replaceAll(".*\\.|\\$.*", ""))))
                .isEmpty();
    }

    @Test
    void platformThreadsComeFromThreads() {
        assertThat(callersOf("ofPlatform")).containsExactly("Threads");
    }

    /** Threads explains the danger. These classes start a thread for each call, so their number has no small limit. */
    @Test
    void virtualThreadsAreOnlyForTheWorkOfEachCall() {
        assertThat(callersOf("ofVirtual|startVirtualThread|newVirtualThreadPerTaskExecutor"))
                .containsOnly("Blocking", "ErasureRepeater", "PushSender");
    }

    /** Use cases block. Futures remain only where a thread for each call would not do. */
    @Test
    void useCasesHaveNoFutures() {
        var sharedByCalls = List.of("SeatLists", "Seats", "SharedRead", "NoticeList", "MailSender", "HealthCheck");
        // The original's CreateReservation, CheckAvailability and GetSeats; decisions.md has the measurements.
        var tooCheapForAThread = List.of("Reservations", "Seats", "SeatLists");
        var outlivingTheCall = List.of("ImportQueue", "Bootstrap");
        var askingSeveralAtOnce = List.of("Doctor", "LiveCluster", "StateComparison", "PushSender");
        var awaitingOtherLayers = List.of("ClusterView", "SignInFlow");

        assertThat(classes.stream()
                        .filter(each -> each.getPackageName().matches("dlsms\\.(feature|original)\\b.*"))
                        .filter(each -> calls(each)
                                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(CompletableFuture.class)))
                        .map(ArchitectureTest::outerName))
                .hasSameElementsAs(Stream.of(
                                sharedByCalls,
                                tooCheapForAThread,
                                outlivingTheCall,
                                askingSeveralAtOnce,
                                awaitingOtherLayers)
                        .flatMap(List::stream)
                        .toList());
    }

    private static String outerName(JavaClass type) {
        return type.getName().replaceAll(".*\\.|\\$.*", "");
    }

    private Stream<String> callersOf(String methods) {
        return classes.stream()
                .filter(each -> calls(each).anyMatch(call -> call.getName().matches(methods)))
                .map(ArchitectureTest::outerName);
    }

    @Test
    void featurePackagesUseWireTypesOnlyInApiAndConversionClasses() {
        assertThat(violations((from, to) -> from.getPackageName().startsWith(BASE + "feature.")
                        && to.getPackageName().startsWith(BASE + "wire.")
                        && !from.getName().matches("[^$]*(Api|Protos)(\\$.*)?")))
                .isEmpty();
    }

    @Test
    void librariesAreUsedOnlyInThePackagesThatTheTableAllows() {
        assertThat(violations((from, to) -> library(to)
                        .filter(library ->
                                !table.rows().get(home(from)).libraries().contains(library))
                        .isPresent()))
                .isEmpty();
    }

    @Test
    void everyLibraryHasAKnownName() {
        assertThat(violations((from, to) -> !ours(to)
                        && !home(from).equals("wire")
                        && library(to).isEmpty()
                        && !to.getPackageName().startsWith("java.")
                        && !jdkExtension(to)))
                .isEmpty();
    }

    @Test
    void purePackagesUseNoClocksRandomnessThreadsOrUnorderedIteration() {
        assertThat(violations((from, to) -> pure(from)
                        && !ours(to)
                        && !PURE_CLASSES.contains(to.getName())
                        && (!PURE.contains(to.getPackageName()) || UNORDERED.contains(to.getName()))))
                .isEmpty();
        assertThat(classes.stream()
                        .filter(this::pure)
                        .flatMap(ArchitectureTest::calls)
                        .filter(this::forbidden)
                        .map(JavaAccess::getDescription))
                .isEmpty();
    }

    @Test
    void packagesHaveNoCyclicDependencies() {
        Map<String, Set<String>> imports = new HashMap<>();
        table.rows().forEach((name, row) -> imports.put(name, row.imports()));
        for (String name : imports.keySet()) {
            assertThat(reachable(name, imports)).as("from %s", name).doesNotContain(name);
        }
    }

    private interface Forbidden {
        boolean test(JavaClass from, JavaClass to);
    }

    private List<String> violations(Forbidden forbidden) {
        var found = new ArrayList<String>();
        for (JavaClass from : classes) {
            if (!ours(from)) {
                continue;
            }
            from.getDirectDependenciesFromSelf().stream()
                    .filter(dependency -> forbidden.test(from, element(dependency.getTargetClass())))
                    .forEach(dependency -> found.add(dependency.getDescription()));
        }
        return found;
    }

    private static Stream<JavaAccess<?>> calls(JavaClass from) {
        return from.getAccessesFromSelf().stream()
                .filter(access -> access instanceof JavaMethodCall || access instanceof JavaMethodReference)
                .map(access -> (JavaAccess<?>) access);
    }

    private boolean forbidden(JavaAccess<?> call) {
        return NONDETERMINISTIC_CALLS.contains(call.getTargetOwner().getName() + "." + call.getName());
    }

    private static JavaClass element(JavaClass target) {
        return target.getBaseComponentType();
    }

    private boolean ours(JavaClass target) {
        return target.getPackageName().startsWith(BASE);
    }

    private boolean pure(JavaClass target) {
        return ours(target) && PURE_PACKAGES.contains(home(target));
    }

    private static boolean jdkExtension(JavaClass target) {
        return target.getPackageName().startsWith("javax.")
                || target.getPackageName().startsWith("org.xml.sax")
                || target.getPackageName().startsWith("com.sun.net.httpserver")
                || target.getPackageName().startsWith("com.sun.management")
                || target.isPrimitive();
    }

    /** Returns the class's row in the table. The layers of the rules share one; {@link RuleLayersTest} checks them. */
    private static String home(JavaClass target) {
        String name = PackageTable.shortName(target.getPackageName().substring(BASE.length()));
        return name.replaceFirst("^(wire|rules)\\..*", "$1");
    }

    private static Optional<String> library(JavaClass target) {
        return LIBRARIES.entrySet().stream()
                .filter(entry -> target.getName().startsWith(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    static Set<String> reachable(String start, Map<String, Set<String>> imports) {
        var reached = new HashSet<String>();
        var open = new ArrayList<>(imports.get(start));
        while (!open.isEmpty()) {
            String next = open.removeLast();
            if (reached.add(next)) {
                open.addAll(imports.getOrDefault(next, Set.of()));
            }
        }
        return reached;
    }
}
