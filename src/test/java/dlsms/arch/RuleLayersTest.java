package dlsms.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.value.Behaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Checks the structure of the rules against the table of layers in docs/contributing/architecture.md. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RuleLayersTest {

    private static final int CYCLE_CLASSES_MAX = 12;
    private static final String ROOT = "rules";
    private static final Pattern LAYER_ROW = Pattern.compile("(?m)^\\| `(?:rules\\.)?([a-z]+)` \\|[^|]+\\|[^|]+\\|$");
    private static final Pattern COMMENT_OR_STRING = Pattern.compile("(?s)/\\*.*?\\*/|//[^\n]*|\"[^\"\n]*\"");
    private static final Pattern CLASS_NAME =
            Pattern.compile("(?<![\\w.])[A-Z]\\w+|(?<=rules\\.[a-z]{0,20}\\.?)[A-Z]\\w+");

    private final JavaClasses classes = new ClassFileImporter().importPath("target/classes/dlsms/core/rules");
    private final Map<String, String> layerByClass = new TreeMap<>();

    /** From the sources, because a compiled class doesn't show whose constants it uses. */
    private final Map<String, Set<String>> usesByClass = new TreeMap<>();

    /** From the lowest to the highest. */
    private List<String> layers;

    @BeforeAll
    void readSourcesAndTable() throws IOException {
        layers = LAYER_ROW
                .matcher(Files.readString(Path.of("docs/contributing/architecture.md")))
                .results()
                .map(row -> row.group(1))
                .toList();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/dlsms/core/rules"))) {
            for (Path file : files.filter(each -> each.getFileName().toString().matches("[A-Z]\\w+\\.java"))
                    .toList()) {
                String name = file.getFileName().toString().replace(".java", "");
                String code = COMMENT_OR_STRING.matcher(Files.readString(file)).replaceAll("");
                layerByClass.put(name, file.getParent().getFileName().toString());
                usesByClass.put(
                        name,
                        new TreeSet<>(CLASS_NAME
                                .matcher(code)
                                .results()
                                .map(MatchResult::group)
                                .toList()));
            }
        }
        usesByClass.values().forEach(uses -> uses.retainAll(layerByClass.keySet()));
    }

    @Test
    void tableListsExactlyTheExistingLayers() {
        assertThat(layers)
                .containsExactlyInAnyOrderElementsOf(Set.copyOf(layerByClass.values()))
                .endsWith(ROOT);
    }

    @Test
    void classesUseOnlyTheirOwnAndLowerLayers() {
        List<String> upward = new ArrayList<>();
        usesByClass.forEach((from, uses) -> uses.stream()
                .filter(to -> layers.indexOf(layerByClass.get(to)) > layers.indexOf(layerByClass.get(from)))
                .forEach(to -> upward.add(from + " uses " + to)));

        assertThat(usesByClass.get("LibraryRules")).contains("RuleContext", "TickRules");
        assertThat(upward).isEmpty();
    }

    @Test
    void cyclesWithinALayerAreSmall() {
        Map<String, Set<String>> reachable = new TreeMap<>();
        usesByClass.keySet().forEach(name -> reachable.put(name, ArchitectureTest.reachable(name, usesByClass)));

        reachable.forEach((name, reached) -> assertThat(
                        reached.stream().filter(other -> reachable.get(other).contains(name)))
                .as("the classes in a cycle with %s", name)
                .hasSizeLessThanOrEqualTo(CYCLE_CLASSES_MAX));
    }

    /** A method reads as today's rule only if the older one is behind a single branch.  */
    @Test
    void methodsAskForAtMostOneBehaviourAndNeverInALambda() {
        List<JavaCodeUnit> methods = classes.stream()
                .flatMap(each -> each.getCodeUnits().stream())
                .filter(method -> !behavioursOf(method).isEmpty())
                .toList();

        assertThat(classes).isNotEmpty();
        assertThat(methods.stream()
                        .filter(method -> behavioursOf(method).size() > 1
                                || behavioursOf(method).getFirst().isDeclaredInLambda())
                        .map(JavaCodeUnit::getFullName))
                .isEmpty();
    }

    @Test
    void onlyTheOwnersOfExcusesTouchTheInterruptedMark() {
        assertThat(callersOf("withInterrupted")).containsOnly("Interruptions");
        assertThat(callersOf("interrupted")).containsOnly("Interruptions", "Excuses");
    }

    private static List<JavaFieldAccess> behavioursOf(JavaCodeUnit method) {
        return method.getFieldAccesses().stream()
                .filter(access -> access.getTargetOwner().isEquivalentTo(Behaviour.class))
                .toList();
    }

    private Stream<String> callersOf(String detailsMethod) {
        return classes.stream()
                .flatMap(each -> each.getAccessesFromSelf().stream())
                .filter(access -> access.getTargetOwner().isEquivalentTo(ReservationDetails.class)
                        && access.getName().equals(detailsMethod))
                .map(JavaAccess::getOriginOwner)
                .map(owner -> owner.getSimpleName());
    }
}
