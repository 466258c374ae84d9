package dlsms.arch;

import com.sun.source.tree.BindingPatternTree;
import com.sun.source.tree.CaseLabelTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.DeconstructionPatternTree;
import com.sun.source.tree.DefaultCaseLabelTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.PatternCaseLabelTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.util.TreeScanner;
import dlsms.core.model.command.LibraryCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds switches over commands or their log representations in a parsed source file, without type information. */
final class CommandSwitches extends TreeScanner<Void, Void> {

    /** The names of all types of commands, with and without their enclosing type. */
    private static final Set<String> COMMANDS = names(LibraryCommand.class).collect(Collectors.toSet());

    private final List<String> found = new ArrayList<>();

    private CommandSwitches() {}

    /** Returns the selectors of the switches that have a {@code default} or a pattern that matches every command. */
    static List<String> withDefault(CompilationUnitTree unit) {
        var switches = new CommandSwitches();
        switches.scan(unit, null);
        return switches.found;
    }

    @Override
    public Void visitSwitch(SwitchTree tree, Void nothing) {
        check(tree.getExpression(), tree.getCases());
        return super.visitSwitch(tree, nothing);
    }

    @Override
    public Void visitSwitchExpression(SwitchExpressionTree tree, Void nothing) {
        check(tree.getExpression(), tree.getCases());
        return super.visitSwitchExpression(tree, nothing);
    }

    private void check(ExpressionTree selector, List<? extends CaseTree> cases) {
        List<CaseLabelTree> labels = cases.stream()
                .<CaseLabelTree>flatMap(each -> each.getLabels().stream())
                .toList();
        List<String> types = labels.stream().map(CommandSwitches::type).toList();
        boolean isOverCommands =
                selector.toString().contains("getBodyCase()") || types.stream().anyMatch(COMMANDS::contains);
        boolean hasDefault = labels.stream().anyMatch(DefaultCaseLabelTree.class::isInstance)
                || types.contains(LibraryCommand.class.getSimpleName());
        if (isOverCommands && hasDefault) {
            found.add(selector.toString());
        }
    }

    private static String type(CaseLabelTree label) {
        Object pattern = label instanceof PatternCaseLabelTree labelled ? labelled.getPattern() : label;
        return switch (pattern) {
            case BindingPatternTree binding ->
                String.valueOf(binding.getVariable().getType());
            case DeconstructionPatternTree record -> record.getDeconstructor().toString();
            default -> "";
        };
    }

    private static Stream<String> names(Class<?> type) {
        String qualified =
                type.getCanonicalName().substring(type.getPackageName().length() + 1);
        return Stream.concat(
                Stream.of(type.getSimpleName(), qualified),
                type.isSealed()
                        ? Stream.of(type.getPermittedSubclasses()).flatMap(CommandSwitches::names)
                        : Stream.empty());
    }
}
