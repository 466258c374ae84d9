package dlsms.arch;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds calls of {@code filter} in a parsed source file, without type information. */
final class FilterCalls extends TreeScanner<Void, Void> {

    private final List<String> found = new ArrayList<>();

    private FilterCalls() {}

    /** Returns the lambdas that are passed to {@code filter} and never read their parameter. */
    static List<String> ignoringTheirParameter(CompilationUnitTree unit) {
        var calls = new FilterCalls();
        calls.scan(unit, null);
        return calls.found;
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, Void nothing) {
        if (call.getMethodSelect() instanceof MemberSelectTree method
                && method.getIdentifier().contentEquals("filter")
                && call.getArguments().size() == 1
                && call.getArguments().getFirst() instanceof LambdaExpressionTree lambda
                && !readsParameter(lambda)) {
            found.add(lambda.toString());
        }
        return super.visitMethodInvocation(call, nothing);
    }

    private static boolean readsParameter(LambdaExpressionTree lambda) {
        Set<String> names = new HashSet<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitIdentifier(IdentifierTree identifier, Void nothing) {
                names.add(identifier.getName().toString());
                return null;
            }
        }.scan(lambda.getBody(), null);
        return lambda.getParameters().stream()
                .anyMatch(parameter -> names.contains(parameter.getName().toString()));
    }
}
