package dlsms.feature.reservations;

import dlsms.core.model.NextStep;
import dlsms.core.model.PresenceRequirement;
import dlsms.integration.language.Language;
import dlsms.integration.language.TimeFormatter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Puts a {@link NextStep} into words, for emails, push notifications and calendars. {@code next-step.js} does the same
 * for the pages.
 *
 * @param writtenAt a deadline on this day needs no date, and a check-in that is open by then needs no start
 */
public record NextStepText(TimeFormatter times, boolean isRoom, Instant writtenAt) {

    /** For a calendar entry, which is read on any day. */
    public static NextStepText timeless(TimeFormatter times, boolean isRoom) {
        return new NextStepText(times, isRoom, Instant.EPOCH);
    }

    /** Returns the whole text, which is empty if there is nothing to do or know. */
    public String of(NextStep step) {
        return switch (step.kind()) {
            case CHECK_IN -> checkIn(step);
            case CARRIED_OVER -> format("next.carried-over", Map.of("step", checkIn(step)));
            case RETURN ->
                step.otherwise().releasesSeat() ? withConditions(withDeadline("next.return", step), step) : "";
            case CONFIRM ->
                join(List.of(
                        format("INVITED.advice", Map.of()),
                        step.by().isPresent() ? withDeadline("next.guests-by", step) : ""));
            case AWAIT_GUESTS -> withDeadline("next.guests-by", step);
            case AWAIT_APPROVAL -> withDeadline("next.approval-by", step);
            case AUTOMATIC -> format("no-check-in", Map.of());
            case NOTHING -> "";
        };
    }

    /**
     * Returns the text for a date of a series, whose line names the day. A check-in takes only a few words if
     * the first date's conditions apply to it.
     */
    public String ofDate(NextStep step, Instant start, NextStep first) {
        var onThatDay = new NextStepText(times, isRoom, start);
        if (step.kind() == NextStep.Kind.AUTOMATIC) {
            return format("next.date-no-check-in", Map.of());
        }
        if (step.kind() != first.kind() || step.otherwise() != first.otherwise() || step.proof() != first.proof()) {
            return onThatDay.of(step);
        }
        return step.from().isPresent() ? onThatDay.withDeadline("next.date-check-in-by", step) : onThatDay.of(step);
    }

    private String checkIn(NextStep step) {
        String key = step.otherwise().releasesSeat() ? "CHECK_IN_SOON.advice" : "next.check-in";
        return withConditions(withDeadline(key, step), step);
    }

    /** Adds the penalty, the earliest time and the proof of presence to a sentence that has the step's deadline. */
    public String withConditions(String demand, NextStep step) {
        List<String> sentences = new ArrayList<>(List.of(demand));
        if (step.otherwise().isNoShow()) {
            sentences.add(format("next.no-show", Map.of()));
        }
        step.from()
                .filter(writtenAt::isBefore)
                .map(from -> times.relativeTo(shownDeadline(step), from))
                .ifPresent(from -> sentences.add(format("next.from", Map.of("from", from))));
        if (step.proof() != PresenceRequirement.NONE) {
            sentences.add(times.language()
                    .format("student", "rule.presence-" + step.proof().field(), Map.of())
                    .orElseThrow());
        }
        return join(sentences);
    }

    /** Returns the step's deadline as the texts show it. */
    public Optional<String> deadline(NextStep step) {
        return step.by().map(by -> times.relativeTo(writtenAt, times.shownDeadline(by)));
    }

    private Instant shownDeadline(NextStep step) {
        return times.shownDeadline(step.by().orElseThrow());
    }

    private String withDeadline(String key, NextStep step) {
        return format(key, Map.of("deadline", deadline(step).orElseThrow()));
    }

    private String join(List<String> sentences) {
        return times.language().joinSentences(sentences);
    }

    private String format(String key, Map<String, String> values) {
        Language language = times.language();
        return language.formatForSeat("email", key, isRoom, values).orElseThrow();
    }
}
