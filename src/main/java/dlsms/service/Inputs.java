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

/** Validates input from callers before it is used. Each failure names the invalid field. */
public final class Inputs {

    private Inputs() {}

    /** The result of a successful validation. */
    public record Success() {}

    /** Returns the first failure, or success if there is none. */
    @SafeVarargs
    public static Result<Success> check(Optional<Failure>... problems) {
        for (Optional<Failure> problem : problems) {
            if (problem.isPresent()) {
                return Result.failed(problem.get());
            }
        }
        return Result.ok(new Success());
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
    public static Result<SeatFeature> ownFeature(String field, String id) {
        return SeatFeature.of(id)
                .filter(SeatFeature::isOwn)
                .map(Result::ok)
                .orElseGet(() -> Result.failed(
                        invalid(field, "the id of the library's own feature is " + SeatFeature.OWN_ID_FORMAT)));
    }

    /** Validates the branch, area and group to which a setting applies. */
    public static Optional<Failure> place(Scope scope) {
        return text(TextRule.BRANCH, scope.branch())
                .or(() -> text(TextRule.AREA, scope.area()))
                .or(() -> text(TextRule.GROUP, scope.group()))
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
    public static Result<Instant> time(String field, String text) {
        return Times.parse(text)
                .map(Result::ok)
                .orElseGet(() -> Result.failed(
                        Failure.Invalid.of(Failure.InvalidReason.BAD_TIME, field, Times.errorMessage(field))));
    }

    /** Parses a required time slot. Only checks the syntax; the rules decide whether the slot is acceptable. */
    public static Result<Slot> slot(String start, String end) {
        return time("start_time", start).flatMap(from -> time("end_time", end).map(to -> new Slot(from, to)));
    }

    /**
     * Parses an optional time window. Either both ends or neither must be given, and the start must precede the end.
     */
    public static Result<Optional<Slot>> window(String start, String end) {
        if (start.isEmpty() && end.isEmpty()) {
            return Result.ok(Optional.empty());
        }
        return slot(start, end)
                .flatMap(slot -> slot.start().isBefore(slot.end())
                        ? Result.ok(Optional.of(slot))
                        : Result.failed(new Failure.Rejected(Refusal.END_NOT_AFTER_START.rejected())));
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
    public static Result<LocalDate> date(String field, String text) {
        Result<LocalDate> invalidDate = Result.failed(invalid(field, "'" + text + "' is no date, such as 2026-12-25"));
        try {
            LocalDate date = LocalDate.parse(text.strip());
            return date.getYear() >= 1 && date.getYear() <= 9_999 ? Result.ok(date) : invalidDate;
        } catch (DateTimeParseException e) {
            return invalidDate;
        }
    }

    public static Failure invalid(String field, String problem) {
        return Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, field, problem);
    }

    private static Failure invalid(TextRule rule, String problem) {
        return new Failure.Invalid(
                Failure.InvalidReason.BAD_TEXT, rule.field(), problem, OptionalLong.of(rule.maxLength()));
    }
}
