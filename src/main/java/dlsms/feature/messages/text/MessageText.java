package dlsms.feature.messages.text;

import dlsms.core.model.Party;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.Slot;
import dlsms.integration.language.Language;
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
 * @param advice what the reader should do or expect; may be empty
 * @param details the place, the time and the reason given by staff, unless the subject includes them
 */
public record MessageText(Language language, String subject, String advice, List<String> details) {

    private static final Pattern LINK = Pattern.compile("\\S*(?:://|@|\\w\\w[.。]\\p{L}\\p{L})\\S*");
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+");

    public static MessageText of(MessageContent content) {
        if (content.loan().isPresent()) {
            return LoanText.of(content);
        }
        MessageFormatter formatter = formatterFor(content);
        Map<String, String> values = placeholderValues(content, formatter);
        String name = content.notice().kind().name();
        MessageText standardText = of(formatter, content.notice().isForSeries() ? name + "-series" : name, values);
        MessageText text = content.notice()
                .reservation()
                .filter(Reservation::isPending)
                .map(room -> standardText.forPendingRoom(content.notice().kind(), room.party(), formatter, values))
                .orElse(standardText);
        String advice = specialAdviceKey(content.notice())
                .map(key -> formatter.format(key, values).orElseThrow())
                .orElse(text.advice());
        return new MessageText(
                        text.language(),
                        text.subject(),
                        advice,
                        formatDetails(content, formatter, values, text.subject()))
                .withFurtherDates(content, formatter);
    }

    /** Counts the further dates of a series in the subject, and lists them below the details. */
    private MessageText withFurtherDates(MessageContent content, MessageFormatter formatter) {
        if (content.furtherDates().isEmpty()) {
            return this;
        }
        String count = Integer.toString(content.furtherDates().size());
        Stream<String> dates = Stream.concat(Stream.of(content), content.furtherDates().stream())
                .map(date -> formatDate(date, content.location()));
        return new MessageText(
                language,
                formatter
                        .format("further-dates", Map.of("first", subject, "count", count))
                        .orElseThrow(),
                advice,
                Stream.concat(details.stream(), dates).toList());
    }

    /** Formats a date of a series, with its place if that differs from the first date's. */
    private static String formatDate(MessageContent date, Optional<MessageContent.SeatLocation> firstPlace) {
        MessageFormatter formatter = formatterFor(date);
        Map<String, String> values = placeholderValues(date, formatter);
        return date.location().equals(firstPlace)
                ? values.get("when")
                : values.get("when") + " · " + formatLocation(date.location().orElseThrow(), formatter, values);
    }

    /** Returns the text to use where the usual advice for the notice's kind would be wrong. */
    private static Optional<String> specialAdviceKey(PersonalNotice notice) {
        if (notice.isReminderWithoutCheckIn()) {
            return Optional.of("no-check-in");
        }
        boolean stillCounts = notice.kind() == PersonalNotice.Kind.CANCELLED
                && notice.reservation()
                        .filter(stay ->
                                stay.checkedIn().isPresent() && !stay.details().interrupted())
                        .isPresent();
        return stillCounts ? Optional.of("CANCELLED.advice-counted") : Optional.empty();
    }

    /** Returns the lines of the paragraph that the library adds to every email, if any. */
    public List<String> customParagraph() {
        return language.format("email", "paragraph", Map.of())
                .orElseThrow()
                .strip()
                .lines()
                .toList();
    }

    /**
     * Returns this text adapted to a room reservation that still awaits its guests' confirmations or staff approval.
     */
    private MessageText forPendingRoom(
            PersonalNotice.Kind kind, Party party, MessageFormatter formatter, Map<String, String> values) {
        String awaited =
                party.approveBy().isEmpty() ? "guests" : party.confirmBy().isEmpty() ? "approval" : "both";
        String pendingText = formatter.format("awaits." + awaited, values).orElseThrow();
        String pendingAdvice = switch (kind) {
            case APPROVAL_REQUESTED, MEETING_CANCELLED, OWN_DECLINED -> advice;
            case CHECK_IN_SOON, MEETING_SOON -> pendingText; // nobody can check in yet
            default -> advice.isEmpty() ? pendingText : joinSentences(advice, pendingText, formatter);
        };
        return new MessageText(
                language,
                formatter.format(kind.name() + ".subject-pending", values).orElse(subject),
                pendingAdvice,
                details);
    }

    private static String joinSentences(String first, String second, MessageFormatter formatter) {
        return formatter
                .format("sentences", Map.of("first", first, "second", second))
                .orElseThrow();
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

    private static List<String> formatDetails(
            MessageContent content, MessageFormatter formatter, Map<String, String> values, String subject) {
        Optional<String> place = content.location().map(each -> formatLocation(each, formatter, values));
        Optional<String> time = Optional.ofNullable(values.get("when")).filter(when -> !subject.contains(when));
        return Stream.of(
                        place,
                        time,
                        formatter.format("host", values),
                        formatter.format("reason", values),
                        formatter.format("room-answer", values))
                .flatMap(Optional::stream)
                .toList();
    }

    private static String formatLocation(
            MessageContent.SeatLocation place, MessageFormatter formatter, Map<String, String> values) {
        String floor = NUMBER.matcher(place.floor()).matches()
                ? formatter.format("floor", Map.of("floor", place.floor())).orElseThrow()
                : place.floor();
        return Stream.of(formatter.format("seat", values).orElse(""), place.area(), floor, place.branch())
                .map(SingleLine::of)
                .filter(name -> !name.isEmpty())
                .distinct()
                .collect(Collectors.joining(" · "));
    }

    private static Map<String, String> placeholderValues(MessageContent content, MessageFormatter formatter) {
        Map<String, String> values = new HashMap<>();
        PersonalNotice notice = content.notice();
        ZoneId zone = content.library().zone();
        content.location()
                .map(MessageContent.SeatLocation::seat)
                .ifPresent(seat -> putIfNotBlank(values, "seat", seat));

        putIfNotBlank(
                values,
                switch (notice.kind()) {
                    case SEAT_FREE -> "message";
                    case INVITED -> "host";
                    case PAUSED_HERE -> "place";
                    default -> "reason";
                },
                notice.kind() == PersonalNotice.Kind.INVITED ? withoutLinks(notice.reason()) : notice.reason());
        putIfNotBlank(values, "answer", withoutLinks(content.roomAnswer()));
        notice.until().ifPresent(until -> {
            putIfNotBlank(
                    values, "until", formatRelative(displayDeadline(until, zone), notice.time(), zone, formatter));
            putIfNotBlank(values, "day", formatter.formatDay(until, zone));
        });
        notice.reservation()
                .flatMap(Reservation::checkInDeadline)
                .ifPresent(deadline -> putIfNotBlank(
                        values,
                        "deadline",
                        formatRelative(displayDeadline(deadline, zone), notice.time(), zone, formatter)));
        notice.reservation().map(Reservation::slot).or(notice::period).ifPresent(slot -> {
            putIfNotBlank(values, "when", formatSlot(slot, zone, formatter));
            putIfNotBlank(values, "start", formatRelative(slot.start(), notice.time(), zone, formatter));
            putIfNotBlank(values, "end", formatRelative(slot.end(), notice.time(), zone, formatter));
        });
        return values;
    }

    /** Removes everything from user-written text that an email client would display as a link. */
    private static String withoutLinks(String text) {
        return LINK.matcher(text).replaceAll("…");
    }

    static void putIfNotBlank(Map<String, String> values, String name, String text) {
        String clean = SingleLine.of(text);
        if (!clean.isEmpty()) {
            values.put(name, clean);
        }
    }

    /** Formats a slot's day, start and end. A long slot that passes midnight also shows its last day. */
    private static String formatSlot(Slot slot, ZoneId zone, MessageFormatter formatter) {
        String start = formatDateTime(slot.start(), zone, formatter);
        LocalDate day = LocalDate.ofInstant(slot.start(), zone);
        Instant midnight = day.plusDays(1).atStartOfDay(zone).toInstant();
        if (slot.equals(new Slot(day.atStartOfDay(zone).toInstant(), midnight))) {
            return formatter
                    .format("all-day", Map.of("day", formatter.formatDay(slot.start(), zone)))
                    .orElseThrow();
        }
        if (slot.end().isAfter(midnight) && slot.length().compareTo(Duration.ofHours(12)) >= 0) {
            return start + " – " + formatDateTime(slot.end(), zone, formatter);
        }
        return slot.end().isAfter(slot.start()) ? start + " – " + formatter.formatTime(slot.end(), zone) : start;
    }

    /**
     * Shows a midnight deadline as 23:59 of the previous day, because readers could take "Tuesday 00:00" to mean the
     * end of Tuesday.
     */
    static Instant displayDeadline(Instant moment, ZoneId zone) {
        Instant midnight = LocalDate.ofInstant(moment, zone).atStartOfDay(zone).toInstant();
        return Duration.between(midnight, moment).toMinutes() == 0 ? midnight.minusSeconds(60) : moment;
    }

    /** Formats a time, leaving out the date if it is the day of the message. */
    private static String formatRelative(Instant moment, Instant now, ZoneId zone, MessageFormatter formatter) {
        boolean isToday =
                moment.atZone(zone).toLocalDate().equals(now.atZone(zone).toLocalDate());
        return isToday ? formatter.formatTime(moment, zone) : formatDateTime(moment, zone, formatter);
    }

    static String formatDateTime(Instant moment, ZoneId zone, MessageFormatter formatter) {
        return formatter
                .format(
                        "moment",
                        Map.of("day", formatter.formatDay(moment, zone), "time", formatter.formatTime(moment, zone)))
                .orElseThrow();
    }
}
