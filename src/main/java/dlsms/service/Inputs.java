package dlsms.service;

import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.TextField;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.Times;
import dlsms.core.model.value.UserId;
import dlsms.integration.language.LanguageTags;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Validates input from callers before it is used. Each failure names the invalid field. The methods that parse a value
 * throw it, and the others return it for {@link #check}.
 */
public final class Inputs {

    private Inputs() {}

    /** Throws the first failure, if there is one. */
    @SafeVarargs
    public static void check(Optional<Failure>... problems) {
        for (Optional<Failure> problem : problems) {
            if (problem.isPresent()) {
                throw new FailureException(problem.get());
            }
        }
    }

    /** Validates an optional string. */
    public static Optional<Failure> text(TextRule rule, String value) {
        return rule.problem(value).map(problem -> invalid(rule, problem));
    }

    /** Validates a required string, which must not be empty. */
    public static Optional<Failure> required(TextRule rule, String value) {
        return rule.validateRequired(value).map(problem -> invalid(rule, problem));
    }

    /** Validates the text fields that a caller wants to store in a record. */
    public static Optional<Failure> texts(Map<? extends TextField, String> texts) {
        return texts.entrySet().stream()
                .flatMap(
                        each -> each
                                .getKey()
                                .validate(each.getValue())
                                .map(problem -> invalid(each.getKey().rule(), problem))
                                .stream())
                .findFirst();
    }

    /** Validates a key of a field that maps language tags to texts. */
    public static Optional<Failure> checkLanguageKey(String field, String key) {
        return checkLanguage(field, "each key of " + field, key);
    }

    public static Optional<Failure> checkLanguage(String field, String tag) {
        return checkLanguage(field, field, tag);
    }

    private static Optional<Failure> checkLanguage(String field, String subject, String tag) {
        return require(
                LanguageTags.normalize(tag).isPresent(), field, subject + " " + LanguageTags.INVALID_TAG_MESSAGE);
    }

    /** Parses the id of one of the library's own seat features. The feature need not exist. */
    public static SeatFeature ownFeature(String field, String id) {
        return SeatFeature.of(id)
                .filter(SeatFeature::isOwn)
                .orElseThrow(
                        () -> badValue(field, "the id of the library's own feature is " + SeatFeature.OWN_ID_FORMAT));
    }

    /** Validates the branch, area and group to which a setting applies. */
    public static Optional<Failure> place(Scope scope) {
        return text(TextRule.BRANCH, scope.branch())
                .or(() -> text(TextRule.AREA, scope.area()))
                .or(() -> text(TextRule.GROUP, scope.groups().text()))
                .or(() -> scope.branch().isEmpty() && !scope.area().isEmpty()
                        ? Optional.of(Failure.Invalid.of(
                                Failure.InvalidReason.BAD_VALUE, "branch", "branch must be given where area is"))
                        : Optional.empty());
    }

    public static Optional<Failure> checkMayQueryUser(Call call, UserId user) {
        return allowedIf(call.actor().mayQuery(user));
    }

    /** Checks that the caller's rights apply to a branch, given by its stored name. */
    public static Optional<Failure> checkBranchAccess(Call call, String branch) {
        return allowedIf(call.actor().rights().appliesTo(branch));
    }

    public static Optional<Failure> allowedIf(boolean isAllowed) {
        return isAllowed ? Optional.empty() : Optional.of(new Failure.Rejected(Refusal.NOT_ALLOWED.rejected()));
    }

    /** Parses a required time. */
    public static Instant time(String field, String text) {
        return Times.parse(text).orElseThrow(() -> badTime(field, Times.errorMessage(field)));
    }

    /** Parses a required time slot. Only checks the syntax; the rules decide whether the slot is acceptable. */
    public static Slot slot(String start, String end) {
        return new Slot(time("start_time", start), time("end_time", end));
    }

    /**
     * Parses an optional time window. Either both ends or neither must be given, and the start must precede the end.
     */
    public static Optional<Slot> window(String start, String end) {
        return start.isEmpty() && end.isEmpty() ? Optional.empty() : Optional.of(ordered(slot(start, end)));
    }

    /** Returns the slot if its start precedes its end. */
    public static Slot ordered(Slot slot) {
        if (!slot.start().isBefore(slot.end())) {
            throw new FailureException(Refusal.END_NOT_AFTER_START);
        }
        return slot;
    }

    /** Checks that an integer is between {@code min} and {@code max}, inclusive. */
    public static Optional<Failure> between(String field, long value, long min, long max) {
        return require(value >= min && value <= max, field, field + " is " + min + " to " + max);
    }

    /** Returns a failure for the field unless the condition holds. */
    public static Optional<Failure> require(boolean condition, String field, String problem) {
        return condition ? Optional.empty() : Optional.of(invalid(field, problem));
    }

    /** Parses a date. The year must be from 1 to 9999, which is the range of timestamps in responses. */
    public static LocalDate date(String field, String text) {
        try {
            LocalDate date = LocalDate.parse(text.strip());
            if (!isInRange(date)) {
                throw badDate(field, text);
            }
            return date;
        } catch (DateTimeParseException _) {
            throw badDate(field, text);
        }
    }

    /** Checks the far end of a period that a field's value implies, such as the last of a number of days. */
    public static Optional<Failure> staysInRange(String field, LocalDate farEnd) {
        return require(isInRange(farEnd), field, field + " leads to a day outside the years 1 to 9999");
    }

    private static boolean isInRange(LocalDate date) {
        return Times.isInRange(Times.ASSUME_UTC.apply(date.atStartOfDay()));
    }

    private static FailureException badDate(String field, String text) {
        return badValue(field, "'" + text + "' is no date, such as 2026-12-25");
    }

    public static FailureException badValue(String field, String problem) {
        return new FailureException(invalid(field, problem));
    }

    public static FailureException badTime(String field, String problem) {
        return new FailureException(Failure.Invalid.of(Failure.InvalidReason.BAD_TIME, field, problem));
    }

    public static Failure invalid(String field, String problem) {
        return Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, field, problem);
    }

    private static Failure invalid(TextRule rule, String problem) {
        return new Failure.Invalid(
                Failure.InvalidReason.BAD_TEXT, rule.field(), problem, OptionalLong.of(rule.maxLength()));
    }
}
