package dlsms.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Checks conventions of the Java sources that neither the compiler nor the formatter enforces. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TidyTest {

    private static final int LINE_CHARS_MAX = 120;

    /** Markers of unfinished or disabled code. */
    private static final List<String> LEFTOVERS =
            List.of("TO" + "DO", "FIX" + "ME", "XX" + "X:", "@Dis" + "abled", "Unsupported" + "OperationException");

    private final SortedMap<Path, String> sources = new TreeMap<>();
    private Iterable<? extends CompilationUnitTree> parsed;
    private Trees trees;

    @BeforeAll
    void readSources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".java")).toList()) {
                sources.put(file, Files.readString(file));
            }
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        var problems = new DiagnosticCollector<JavaFileObject>();
        try (var files = compiler.getStandardFileManager(problems, Locale.ROOT, StandardCharsets.UTF_8)) {
            var task = (JavacTask) compiler.getTask(
                    null,
                    files,
                    problems,
                    List.of("-proc:none"),
                    null,
                    files.getJavaFileObjectsFromPaths(sources.keySet()));
            trees = Trees.instance(task);
            parsed = task.parse();
        }
        assertThat(problems.getDiagnostics()).isEmpty();
        assertThat(sources).isNotEmpty();
    }

    @Test
    void noLineExceedsTheLengthLimit() {
        var found = new ArrayList<String>();
        sources.forEach((file, text) -> text.lines()
                .filter(line -> line.length() > LINE_CHARS_MAX)
                .forEach(line -> found.add(file + ": " + line.strip())));
        assertThat(found).isEmpty();
    }

    @Test
    void sourcesContainNoMarkersOfUnfinishedWork() {
        var found = new ArrayList<String>();
        sources.forEach((file, text) -> text.lines()
                .filter(line -> LEFTOVERS.stream().anyMatch(line::contains))
                .forEach(line -> found.add(file + ": " + line.strip())));
        assertThat(found).isEmpty();
    }

    @Test
    void everyPublicTypeWithBehaviourHasJavadoc() {
        var found = new ArrayList<String>();
        for (CompilationUnitTree unit : parsed) {
            for (Tree declared : unit.getTypeDecls()) {
                if (unit.getSourceFile().getName().startsWith("src/main")
                        && declared instanceof ClassTree type
                        && type.getModifiers().getFlags().contains(Modifier.PUBLIC)
                        && type.getKind() != Tree.Kind.RECORD
                        && type.getKind() != Tree.Kind.ENUM
                        && trees.getDocComment(trees.getPath(unit, type)) == null) {
                    found.add(unit.getSourceFile().getName() + ": " + type.getSimpleName() + " has no Javadoc");
                }
            }
        }
        assertThat(found).isEmpty();
    }

    /** A condition that doesn't depend on the filtered value belongs in an {@code if} or a conditional expression. */
    @Test
    void everyFilterUsesItsParameter() {
        var found = new ArrayList<String>();
        for (CompilationUnitTree unit : parsed) {
            FilterCalls.ignoringTheirParameter(unit)
                    .forEach(lambda -> found.add(unit.getSourceFile().getName() + ": " + lambda));
        }
        assertThat(found).isEmpty();
    }

    /** Without a {@code default}, the compiler names each switch that a new command needs. */
    @Test
    void noSwitchOverCommandsHasADefault() {
        var found = new ArrayList<String>();
        for (CompilationUnitTree unit : parsed) {
            if (unit.getSourceFile().getName().startsWith("src/main")) {
                CommandSwitches.withDefault(unit)
                        .forEach(selector -> found.add(unit.getSourceFile().getName() + ": switch " + selector));
            }
        }
        assertThat(found).isEmpty();
    }
}
