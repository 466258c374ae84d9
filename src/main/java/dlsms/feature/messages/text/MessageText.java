package dlsms.feature.messages.text;

import dlsms.core.model.NextStep;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.Slot;
import dlsms.feature.reservations.NextStepText;
import dlsms.integration.language.Language;
import dlsms.integration.language.TimeFormatter;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a message, in the reader's language and the library's time zone.
 *
 * @param subject a self-contained summary, for an inbox list or a smartwatch
 * @param advice why it happened, or what the reader can do; may be empty
 * @param nextStep what the reader must do to keep the reservation; may be empty
 * @param details the place, the time and the reason given by staff, unless the subject includes them, and the seat's
 *     note
 */
public record MessageText(Language language, String subject, String advice, String nextStep, List<String> details) {

    private static final Pattern LINK = Pattern.compile("\\S*(?:://|@|\\w\\w[.。]\\p{L}\\p{L})\\S*");
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+");

    public MessageText(Language language, String subject, String advice, List<String> details) {
        this(language, subject, advice, "", details);
    }

    public static MessageText of(MessageContent content) {
        if (content.loan().isPresent()) {
            return LoanText.of(content);
        }
        return content.furtherDates().isEmpty() ? ofOneDate(content) : SeveralDatesText.of(content);
    }

    /** Returns the text without the message's further dates. */
    static MessageText ofOneDate(MessageContent content) {
        MessageFormatter formatter = formatterFor(content);
        Map<String, String> values = placeholderValues(content);
        String subject = subject(content, values);
        List<String> advice = MessageKeys.advice(content).stream()
                .flatMap(key -> format(formatter, key, values).stream())
                .toList();
        return new MessageText(
                formatter.language(),
                subject,
                formatter.language().joinSentences(advice),
                formatNextStep(content, formatter, values),
                formatDetails(content, formatter, values, subject));
    }

    static String subject(MessageContent content, Map<String, String> values) {
        MessageFormatter formatter = formatterFor(content);
        String subject = MessageKeys.subjects(content).stream()
                .flatMap(key -> format(formatter, key, values).stream())
                .findFirst()
                .orElseGet(() -> formatter.format("other", values).orElseThrow());
        return content.notice().details().isReservedAgain()
                ? formatter
                        .format("reserved-again.subject", Map.of("subject", subject))
                        .orElseThrow()
                : subject;
    }

    private static String formatNextStep(
            MessageContent content, MessageFormatter formatter, Map<String, String> values) {
        NextStep step = content.nextStep();
        return content.notice().kind() == PersonalNotice.Kind.REPORTED_EMPTY
                        && step.otherwise().releasesSeat()
                ? stepTextFor(content)
                        .withConditions(
                                formatter
                                        .format("REPORTED_EMPTY.advice", values)
                                        .orElseThrow(),
                                step)
                : stepTextFor(content).of(step);
    }

    /** Returns the advice and the next step, for a channel that has room for only one paragraph. */
    public String body() {
        return language.joinSentences(List.of(advice, nextStep));
    }

    /** Returns the lines of the paragraph that the library adds to every email, if any. */
    public List<String> customParagraph() {
        return language.format("email", "paragraph", Map.of())
                .orElseThrow()
                .strip()
                .lines()
                .toList();
    }

    /** Returns the named text from the language files, without details. */
    public static MessageText of(MessageFormatter formatter, String name, Map<String, String> values) {
        return new MessageText(
                formatter.language(),
                format(formatter, name + ".subject", values)
                        .orElseGet(() -> formatter.format("other", values).orElseThrow()),
                format(formatter, name + ".advice", values).orElse(""),
                List.of());
    }

    private static Optional<String> format(MessageFormatter formatter, String text, Map<String, String> values) {
        return formatter.format(text, values).or(() -> formatter.format(text + "-short", values));
    }

    public static MessageFormatter formatterFor(MessageContent content) {
        return MessageFormatter.of(content.library().translations(), content.recipient())
                .forRoom(content.location()
                        .filter(MessageContent.SeatLocation::isRoom)
                        .isPresent());
    }

    public static TimeFormatter timesFor(MessageContent content) {
        return new TimeFormatter(
                formatterFor(content).language(), content.library().zone());
    }

    static NextStepText stepTextFor(MessageContent content) {
        return new NextStepText(
                timesFor(content),
                formatterFor(content).isAboutRoom(),
                content.notice().time());
    }

    private static List<String> formatDetails(
            MessageContent content, MessageFormatter formatter, Map<String, String> values, String subject) {
        Optional<String> place = content.location().map(each -> formatLocation(each, formatter, values));
        Optional<String> time = Optional.ofNullable(values.get("when")).filter(when -> !subject.contains(when));
        return Stream.of(
                        place,
                        time,
                        partyLine(content),
                        MessageKeys.isRelocation(content.notice())
                                ? Optional.<String>empty()
                                : formatter.format("reason", values),
                        formatter.format("room-answer", values),
                        content.location()
                                .map(each -> SingleLine.of(each.note()))
                                .filter(note -> !note.isEmpty()))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the detail that names the host or the guests, unless the subject does. */
    public static Optional<String> partyLine(MessageContent content) {
        return formatterFor(content).format(MessageKeys.party(content.notice()), placeholderValues(content));
    }

    /** Returns the details that describe the seat: its location and its note. */
    static List<String> placeLines(MessageContent content) {
        return content.location().stream()
                .flatMap(place -> Stream.of(
                        formatLocation(place, formatterFor(content), placeholderValues(content)),
                        SingleLine.of(place.note())))
                .toList();
    }

    private static String formatLocation(
            MessageContent.SeatLocation place, MessageFormatter formatter, Map<String, String> values) {
        String floor = NUMBER.matcher(place.floor()).matches()
                ? formatter.format("floor", Map.of("floor", place.floor())).orElseThrow()
                : place.floor();
        return joinNames(formatter.format("seat", values).orElse(""), place.area(), floor, place.branch());
    }

    private static String joinNames(String... names) {
        return Stream.of(names)
                .map(SingleLine::of)
                .filter(name -> !name.isEmpty())
                .distinct()
                .collect(Collectors.joining(" · "));
    }

    static Map<String, String> placeholderValues(MessageContent content) {
        MessageFormatter formatter = formatterFor(content);
        Map<String, String> values = new HashMap<>();
        PersonalNotice notice = content.notice();
        TimeFormatter times = timesFor(content);
        content.location()
                .map(MessageContent.SeatLocation::seat)
                .ifPresent(seat -> putIfNotBlank(values, "seat", seat));
        content.location().ifPresent(place -> putIfNotBlank(values, "area", place.area()));
        putIfNotBlank(
                values,
                switch (notice.kind()) {
                    case SEAT_FREE -> "message";
                    case PAUSED_HERE -> "place";
                    case WAIT_SEAT_CHANGED -> "features";
                    default -> "reason";
                },
                notice.kind() == PersonalNotice.Kind.INVITED ? "" : notice.reason()); // the host's name at that time
        putIfNotBlank(values, "host", content.names().host());
        putIfNotBlank(values, "guests", String.join(", ", content.names().guests()));
        notice.reservation()
                .ifPresent(stay -> putIfNotBlank(
                        values,
                        "ended",
                        times.relativeTo(notice.time(), stay.slot().end())));
        if (MessageKeys.isRelocation(notice)) {
            values.computeIfPresent(
                    "reason", (_, reason) -> reason.replaceFirst("[.。]$", "")); // the advice adds its own
        }
        putIfNotBlank(values, "answer", withoutLinks(content.roomAnswer()));
        content.offer().flatMap(OfferTerms::givenUp).ifPresent(own -> {
            MessageContent.SeatLocation place = own.location();
            putIfNotBlank(values, "own", place.seat());
            putIfNotBlank(values, "where", joinNames(place.area(), place.branch()));
            putIfNotBlank(values, "period", formatSlot(own.slot(), times, formatter));
        });
        notice.until().ifPresent(until -> {
            putIfNotBlank(values, "until", times.relativeTo(notice.time(), times.shownDeadline(until)));
            boolean isSuspension = notice.kind() == PersonalNotice.Kind.PAUSED
                    || notice.kind() == PersonalNotice.Kind.PAUSED_HERE
                    || notice.kind() == PersonalNotice.Kind.BLOCKED;
            putIfNotBlank(values, "day", isSuspension ? times.dayAndTime(until) : times.day(until));
        });
        stepTextFor(content)
                .deadline(approvalStep(notice).orElse(content.nextStep()))
                .ifPresent(deadline -> putIfNotBlank(values, "deadline", deadline));
        notice.period().or(() -> notice.reservation().map(Reservation::slot)).ifPresent(slot -> {
            putIfNotBlank(values, "when", formatSlot(slot, times, formatter));
            putIfNotBlank(values, "start", times.relativeTo(notice.time(), slot.start()));
            putIfNotBlank(values, "end", times.relativeTo(notice.time(), slot.end()));
        });
        return values;
    }

    /** Returns the step that a request for approval asks of staff, who have none in the reservation itself. */
    private static Optional<NextStep> approvalStep(PersonalNotice notice) {
        return notice.reservation()
                .filter(room -> notice.kind() == PersonalNotice.Kind.APPROVAL_REQUESTED && room.awaitsApproval())
                .map(room -> NextStep.of(
                        NextStep.Kind.AWAIT_APPROVAL,
                        room.party().approveBy().map(time -> Policy.DEFAULT.partyDeadline(room, time)),
                        NextStep.Consequence.CANCELLED));
    }

    /** Removes everything from user-written text that an email client would display as a link. */
    static String withoutLinks(String text) {
        return LINK.matcher(text).replaceAll("…");
    }

    static void putIfNotBlank(Map<String, String> values, String name, String text) {
        String clean = SingleLine.of(text);
        if (!clean.isEmpty()) {
            values.put(name, clean);
        }
    }

    /** Formats a slot's day, start and end. A long slot that passes midnight also shows its last day. */
    private static String formatSlot(Slot slot, TimeFormatter times, MessageFormatter formatter) {
        ZoneId zone = times.zone();
        String start = times.dayAndTime(slot.start());
        LocalDate day = LocalDate.ofInstant(slot.start(), zone);
        Instant midnight = day.plusDays(1).atStartOfDay(zone).toInstant();
        if (slot.equals(new Slot(day.atStartOfDay(zone).toInstant(), midnight))) {
            return formatter
                    .format("all-day", Map.of("day", times.day(slot.start())))
                    .orElseThrow();
        }
        if (slot.end().isAfter(midnight) && slot.length().compareTo(Duration.ofHours(12)) >= 0) {
            return start + " – " + times.dayAndTime(slot.end());
        }
        return slot.end().isAfter(slot.start()) ? start + " – " + times.time(slot.end()) : start;
    }
}
