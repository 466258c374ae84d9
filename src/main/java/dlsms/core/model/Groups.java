package dlsms.core.model;

import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.TypedText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A user's groups, in order of precedence. Immutable.
 *
 * @param text the stored form: one name per line. No release has allowed a line break in a name, so the single group of
 *     an older account is a list of one, whichever punctuation it has
 */
public record Groups(String text) implements Comparable<Groups> {

    public static final Groups NONE = new Groups("");

    public static final int USER_GROUPS_MAX = 20;

    private static final String SEPARATOR = "\n";

    /** Normalizes names that were entered, and drops empty and repeated ones. */
    public static Groups of(List<String> input) {
        return join(input.stream()
                .map(Groups::normalizeName)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList());
    }

    public static Groups of(String... input) {
        return of(List.of(input));
    }

    private static Groups join(List<String> names) {
        return new Groups(String.join(SEPARATOR, names));
    }

    /** Returns the stored spelling of a name. Names are case-insensitive. */
    public static String normalizeName(String input) {
        return TypedText.clean(input).toLowerCase(Locale.ROOT);
    }

    /** Returns an error message if a name is invalid, or if there are too many. */
    public static Optional<String> validate(List<String> input) {
        if (input.size() > USER_GROUPS_MAX) {
            return Optional.of("groups must have at most " + USER_GROUPS_MAX + " names (userGroupsMax)");
        }
        return input.stream()
                .flatMap(name -> TextRule.GROUP.problem(name).stream())
                .findFirst();
    }

    public List<String> names() {
        return text.isEmpty() ? List.of() : List.of(text.split(SEPARATOR));
    }

    /** Returns the first group, or an empty string if there is none. */
    public String first() {
        return hasSeveral() ? text.substring(0, text.indexOf(SEPARATOR)) : text;
    }

    public Groups withoutFirst() {
        return hasSeveral() ? new Groups(text.substring(text.indexOf(SEPARATOR) + 1)) : NONE;
    }

    /** Returns the groups with another one in place of the first. */
    public Groups withFirst(String name) {
        return of(Stream.concat(Stream.of(name), names().stream().skip(1)).toList());
    }

    /** Returns the groups that match, in their order. */
    public Groups filter(Predicate<String> isKept) {
        return isEmpty() ? this : join(names().stream().filter(isKept).toList());
    }

    /** Returns these groups, followed by those of the others that are new. */
    public Groups followedBy(Groups others) {
        return join(Stream.concat(names().stream(), others.names().stream())
                .distinct()
                .toList());
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    public boolean hasSeveral() {
        return text.contains(SEPARATOR);
    }

    public boolean contains(String name) {
        return names().contains(name);
    }

    /** Returns the first group, and those of the others that match. */
    public Groups firstAnd(Predicate<String> isKept) {
        return hasSeveral() ? filter(isKept.or(first()::equals)) : this;
    }

    @Override
    public int compareTo(Groups other) {
        return text.compareTo(other.text);
    }
}
