package dlsms.feature.messages.text;

import dlsms.core.model.NextStep;
import dlsms.core.model.Reservation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a message about several dates. Its subject and opening lines say only what is true of all dates, because
 * a push notification and an inbox list show nothing else. The rest is in one line for each date.
 */
final class SeveralDatesText {

    private final List<MessageContent> dates;
    private final MessageContent first;
    private final MessageFormatter formatter;
    private final boolean hasCommonSubject;
    private final boolean hasCommonAdvice;
    private final boolean hasCommonPlace;

    private SeveralDatesText(MessageContent content) {
        first = content;
        dates = content.dates();
        formatter = MessageText.formatterFor(content);
        hasCommonPlace = isCommon(MessageContent::location);
        hasCommonSubject = hasCommonPlace && isCommon(this::subjectAtFirstTime);
        hasCommonAdvice = isCommon(date -> MessageText.ofOneDate(date).advice());
    }

    static MessageText of(MessageContent content) {
        return new SeveralDatesText(content).write();
    }

    private MessageText write() {
        MessageText ofFirst = MessageText.ofOneDate(first);
        List<String> lines = new ArrayList<>(ofFirst.details());
        if (!hasCommonPlace) {
            lines.removeAll(MessageText.placeLines(first));
        }
        if (first.notice().isForSeries()) {
            return writeRequest(ofFirst, lines);
        }
        dates.forEach(date -> lines.add(line(date)));
        return new MessageText(
                formatter.language(),
                subject(ofFirst),
                hasCommonAdvice ? ofFirst.advice() : "",
                nextStep(ofFirst),
                List.copyOf(lines));
    }

    /** One answer covers all dates of an invitation or a request for approval, so they need no steps of their own. */
    private MessageText writeRequest(MessageText ofFirst, List<String> commonLines) {
        Stream<String> dateLines = dates.stream()
                .sorted(Comparator.comparing(date -> reservation(date).slot().start()))
                .map(date -> withPlace(Stream.of(when(date)), date));
        return new MessageText(
                formatter.language(),
                hasCommonPlace
                        ? ofFirst.subject()
                        : format("INVITED-series.subject-rooms", Map.of("when", when(first))),
                ofFirst.advice(),
                ofFirst.nextStep(),
                Stream.concat(commonLines.stream(), dateLines).toList());
    }

    private String subject(MessageText ofFirst) {
        return hasCommonSubject
                ? format(
                        "further-dates",
                        Map.of("first", ofFirst.subject(), "count", Integer.toString(dates.size() - 1)))
                : format("different-dates", Map.of("when", when(first), "count", Integer.toString(dates.size())));
    }

    /** Sums up the steps that differ, and adds the first date's in full unless it asks for nothing. */
    private String nextStep(MessageText ofFirst) {
        if (isCommon(date -> MessageText.ofOneDate(date).nextStep())) {
            return ofFirst.nextStep();
        }
        List<String> sentences = new ArrayList<>();
        long checkIns = dates.stream()
                .filter(date -> date.nextStep().kind() == NextStep.Kind.CHECK_IN)
                .count();
        if (checkIns > 0) {
            sentences.add(format(checkIns == dates.size() ? "next.every-date" : "next.some-dates", Map.of()));
        }
        if (!isCommon(date -> reservation(date).isPending())) {
            sentences.add(format("next.some-dates-pending", Map.of()));
        }
        if (first.nextStep().by().isPresent()) {
            sentences.add(format("next.first-date", Map.of("step", ofFirst.nextStep())));
        }
        return formatter.language().joinSentences(sentences);
    }

    /** Formats a date and its deadline, with whatever the opening lines leave out. */
    private String line(MessageContent date) {
        MessageText text = MessageText.ofOneDate(date);
        String step = MessageText.stepTextFor(date)
                .ofDate(date.nextStep(), reservation(date).slot().start(), first.nextStep());
        return withPlace(
                Stream.of(hasCommonSubject ? when(date) : text.subject(), hasCommonAdvice ? "" : text.advice(), step),
                date);
    }

    private String withPlace(Stream<String> parts, MessageContent date) {
        return Stream.concat(parts, hasCommonPlace ? Stream.empty() : MessageText.placeLines(date).stream())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private String subjectAtFirstTime(MessageContent date) {
        Map<String, String> values = new HashMap<>(MessageText.placeholderValues(date));
        values.put("when", when(first));
        return MessageText.subject(date, values);
    }

    private boolean isCommon(Function<MessageContent, ?> property) {
        return dates.stream().map(property).distinct().count() == 1;
    }

    private static String when(MessageContent date) {
        return MessageText.placeholderValues(date).get("when");
    }

    private static Reservation reservation(MessageContent date) {
        return date.notice().reservation().orElseThrow();
    }

    private String format(String key, Map<String, String> values) {
        return formatter.format(key, values).orElseThrow();
    }
}
