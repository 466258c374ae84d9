package dlsms.arch;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks, in the compiled classes, that code asks for a {@link Behaviour} instead of comparing levels. */
class LevelComparisonsTest {

    private static final ClassDesc LEVEL = ClassDesc.of(Level.class.getName());

    /** The classes that define the levels, negotiate or convert the cluster's level, or refuse what is too new. */
    private static final Set<String> ALLOWED = Set.of(
            "Level",
            "Behaviour",
            "LevelRaiser",
            "LevelRules",
            "StateComparison",
            "ConversionAtStart",
            "ReturningMember",
            "Failure");

    /** The constants that are valid as initial or reported values. */
    private static final Set<String> BOUNDS = Set.of("ZERO", "OLDEST", "NEWEST");

    private static final Set<String> COMPARING_METHODS =
            Set.of("compareTo", "equals", "ordinal", "supports", "valueOf", "values");

    @Test
    void onlyTheClassesThatNegotiateTheLevelCompareLevels() throws IOException {
        var found = new TreeSet<String>();
        try (Stream<Path> files = Files.walk(Path.of("target/classes/dlsms"))) {
            for (Path file : files.filter(LevelComparisonsTest::isChecked).toList()) {
                ClassModel type = ClassFile.of().parse(file);
                comparingMethods(type)
                        .forEach(method -> found.add(type.thisClass().asInternalName() + "." + method));
            }
        }

        assertThat(found).as("methods that must ask for a Behaviour").isEmpty();
    }

    @Test
    void everySpellingOfAComparisonIsFound() throws IOException {
        try (InputStream examples = getClass().getResourceAsStream("LevelComparisonsTest$Examples.class")) {
            assertThat(comparingMethods(ClassFile.of().parse(examples.readAllBytes())))
                    .containsExactlyInAnyOrder(
                            "byConstant", "byOrder", "byIdentity", "byParameters", "byNumber", "bySwitch", "byNewest");
        }
    }

    private static final class Examples {

        boolean byConstant(Level level) {
            return level.supports(Level.THREE);
        }

        boolean byOrder(Level level) {
            return level.compareTo(Level.NEWEST) < 0;
        }

        boolean byIdentity(Behaviour behaviour) {
            return behaviour.level() == Level.NEWEST;
        }

        boolean byParameters(Level one, Level other) {
            return one != other;
        }

        boolean byNumber(Level level) {
            return level.number() >= 3;
        }

        boolean bySwitch(Level level) {
            return switch (level.number()) {
                case 0, 1 -> false;
                default -> true;
            };
        }

        boolean byNewest(Predicate<Level> isSupported) {
            return isSupported.test(Level.NEWEST);
        }

        String allowed(Level level, Behaviour behaviour) {
            return level.has(behaviour) ? "level " + level.number() : "below " + Level.NEWEST.number();
        }
    }

    private static boolean isChecked(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(".class")
                && !file.startsWith("target/classes/dlsms/wire")
                && !ALLOWED.contains(name.split("[$.]")[0]);
    }

    private static List<String> comparingMethods(ClassModel type) {
        return type.methods().stream()
                .filter(LevelComparisonsTest::compares)
                .map(method -> method.methodName().stringValue())
                .toList();
    }

    private static boolean compares(MethodModel method) {
        List<Instruction> code = method.code().stream()
                .flatMap(CodeModel::elementStream)
                .filter(Instruction.class::isInstance)
                .map(Instruction.class::cast)
                .toList();
        Set<Integer> levelSlots = levelParameters(method);
        boolean isOnTop = false; // the value on top of the stack is a level or its number
        boolean isOperand = false; // that value is one, or it is a constant or variable that was pushed onto one
        boolean isNewestOnTop = false; // it changes with each release, so it may only be reported as a number
        for (Instruction instruction : code) {
            if (namesOrComparesLevel(instruction)
                    || isOperand && isConditional(instruction)
                    || isNewestOnTop && !readsNumber(instruction)) {
                return true;
            }
            isNewestOnTop = instruction instanceof FieldInstruction field
                    && field.owner().matches(LEVEL)
                    && field.name().equalsString("NEWEST");
            if (instruction instanceof StoreInstruction store && isOnTop) {
                levelSlots.add(store.slot());
            } else if (instruction instanceof StoreInstruction store) {
                levelSlots.remove(store.slot());
            }
            boolean isBelow =
                    isOnTop && (instruction instanceof ConstantInstruction || instruction instanceof LoadInstruction);
            isOnTop = pushesLevel(instruction, levelSlots);
            isOperand = isOnTop || isBelow;
        }
        return false;
    }

    private static Set<Integer> levelParameters(MethodModel method) {
        var slots = new TreeSet<Integer>();
        int slot = method.flags().has(AccessFlag.STATIC) ? 0 : 1;
        for (ClassDesc type : method.methodTypeSymbol().parameterList()) {
            if (type.equals(LEVEL)) {
                slots.add(slot);
            }
            slot += TypeKind.from(type).slotSize();
        }
        return slots;
    }

    private static boolean namesOrComparesLevel(Instruction instruction) {
        return switch (instruction) {
            case FieldInstruction field ->
                field.owner().matches(LEVEL) && !BOUNDS.contains(field.name().stringValue());
            case InvokeInstruction call ->
                call.owner().matches(LEVEL)
                        && COMPARING_METHODS.contains(call.name().stringValue());
            default -> false;
        };
    }

    private static boolean readsNumber(Instruction instruction) {
        return instruction instanceof InvokeInstruction call
                && call.owner().matches(LEVEL)
                && call.name().equalsString("number");
    }

    private static boolean isConditional(Instruction instruction) {
        return instruction instanceof BranchInstruction && instruction.opcode() != Opcode.GOTO
                || instruction instanceof LookupSwitchInstruction
                || instruction instanceof TableSwitchInstruction;
    }

    private static boolean pushesLevel(Instruction instruction, Set<Integer> levelSlots) {
        return switch (instruction) {
            case FieldInstruction field ->
                (field.opcode() == Opcode.GETFIELD || field.opcode() == Opcode.GETSTATIC)
                        && field.typeSymbol().equals(LEVEL);
            case InvokeInstruction call -> call.typeSymbol().returnType().equals(LEVEL) || readsNumber(call);
            case LoadInstruction load -> levelSlots.contains(load.slot());
            default -> false;
        };
    }
}
