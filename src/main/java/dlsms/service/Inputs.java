package dlsms.service;

import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.TextField;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.Times;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** What comes from outside is looked at here, before anything is made of it. Each check names the field. */
public final class Inputs {

    private Inputs() {}

    /** Nothing was wrong. */
    public record Fine() {}

    /** The first thing that is wrong, if any is. */
    @SafeVarargs
    public static Result<Fine> check(Optional<Failure>... problems) {
        for (Optional<Failure> problem : problems) {
            if (problem.isPresent()) {
                return Result.failed(problem.get());
            }
        }
        return Result.ok(new Fine());
    }

    /** A text that may be empty. */
    public static Optional<Failure> text(TextRule rule, String value) {
        return rule.problem(value).map(problem -> bad(rule, problem));
    }

    /** A text that may not. */
    public static Optional<Failure> required(TextRule rule, String value) {
        return rule.problemIfRequired(value).map(problem -> bad(rule, problem));
    }

    /** The texts that somebody wants a record to keep. */
    public static Optional<Failure> texts(Map<? extends TextField, String> texts) {
        return texts.entrySet().stream()
                .flatMap(each ->
                        each
                                .getKey()
                                .problem(each.getValue())
                                .map(problem -> bad(each.getKey().rule(), problem))
                                .stream())
                .findFirst();
    }

    /** A place for which staff set something. */
    public static Optional<Failure> place(Scope scope) {
        return text(TextRule.BRANCH, scope.branch())
                .or(() -> text(TextRule.AREA, scope.area()))
                .or(() -> text(TextRule.GROUP, scope.group()))
                .or(() -> scope.branch().isEmpty() && !scope.area().isEmpty()
                        ? Optional.of(Failure.Invalid.of(
                                Failure.Flaw.BAD_VALUE, "branch", "branch must be given where area is"))
                        : Optional.empty());
    }

    public static Optional<Failure> mayAskFor(Call call, UserId user) {
        return call.actor().mayAskFor(user)
                ? Optional.empty()
                : Optional.of(new Failure.Rejected(Refusal.NOT_ALLOWED.rejected()));
    }

    /** A time that must be there. */
    public static Result<Instant> time(String field, String text) {
        return Times.parse(text)
                .map(Result::ok)
                .orElseGet(() -> Result.failed(Failure.Invalid.of(Failure.Flaw.BAD_TIME, field, Times.problem(field))));
    }

    /** A slot that must be there; whether it makes sense is for the rules to say. */
    public static Result<Slot> slot(String start, String end) {
        return time("start_time", start).flatMap(from -> time("end_time", end).map(to -> new Slot(from, to)));
    }

    /** A window that may be left out, but not by half, and that is not empty. */
    public static Result<Optional<Slot>> window(String start, String end) {
        if (start.isEmpty() && end.isEmpty()) {
            return Result.ok(Optional.empty());
        }
        return slot(start, end)
                .flatMap(slot -> slot.start().isBefore(slot.end())
                        ? Result.ok(Optional.of(slot))
                        : Result.failed(new Failure.Rejected(Refusal.END_NOT_AFTER_START.rejected())));
    }

    /** A whole number that must lie within bounds. */
    public static Optional<Failure> between(String field, long value, long min, long max) {
        return unless(value >= min && value <= max, field, field + " is " + min + " to " + max);
    }

    /** A condition that the field must meet. */
    public static Optional<Failure> unless(boolean holds, String field, String problem) {
        return holds ? Optional.empty() : Optional.of(bad(field, problem));
    }

    public static Failure bad(String field, String problem) {
        return Failure.Invalid.of(Failure.Flaw.BAD_VALUE, field, problem);
    }

    private static Failure bad(TextRule rule, String problem) {
        return new Failure.Invalid(Failure.Flaw.BAD_TEXT, rule.field(), problem, OptionalLong.of(rule.max()));
    }
}
