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

    public static MessageText of(MessageContent letter) {
        if (letter.loan().isPresent()) {
            return LoanText.of(letter);
        }
        MessageFormatter words = words(letter);
        Map<String, String> values = values(letter, words);
        String name = letter.notice().kind().name();
        MessageText standard = of(words, letter.notice().isForSeries() ? name + "-series" : name, values);
        MessageText text = letter.notice()
                .reservation()
                .filter(Reservation::isPending)
                .map(room -> standard.forPendingRoom(letter.notice().kind(), room.party(), words, values))
                .orElse(standard);
        String advice = letter.notice().isReminderWithoutCheckIn()
                ? words.format("no-check-in", values).orElseThrow()
                : text.advice();
        return new MessageText(text.language(), text.subject(), advice, details(letter, words, values, text.subject()));
    }

    /** Returns the lines of the paragraph that the library adds to every email, if any. */
    public List<String> customParagraph() {
        return language.format("email", "paragraph", Map.of())
                .orElseThrow()
                .strip()
                .lines()
                .toList();
    }

    /** Returns the text for a room that still awaits guests or approval. */
    private MessageText forPendingRoom(
            PersonalNotice.Kind kind, Party party, MessageFormatter words, Map<String, String> values) {
        String awaited =
                party.approveBy().isEmpty() ? "guests" : party.confirmBy().isEmpty() ? "approval" : "both";
        String waiting = words.format("awaits." + awaited, values).orElseThrow();
        String otherAdvice = switch (kind) {
            case APPROVAL_REQUESTED, MEETING_CANCELLED, OWN_DECLINED -> advice;
            case CHECK_IN_SOON, MEETING_SOON -> waiting; // nobody can check in yet
            default -> advice.isEmpty() ? waiting : joinSentences(advice, waiting, words);
        };
        return new MessageText(
                language, words.format(kind.name() + ".subject-pending", values).orElse(subject), otherAdvice, details);
    }

    private static String joinSentences(String first, String second, MessageFormatter words) {
        return words.format("sentences", Map.of("first", first, "second", second))
                .orElseThrow();
    }

    /** Returns the named text from the language files, without details. */
    public static MessageText of(MessageFormatter words, String name, Map<String, String> values) {
        return new MessageText(
                words.language(),
                format(words, name + ".subject", values)
                        .orElseGet(() -> words.format("other", values).orElseThrow()),
                format(words, name + ".advice", values).orElse(""),
                List.of());
    }

    private static Optional<String> format(MessageFormatter words, String text, Map<String, String> values) {
        return words.format(text, values).or(() -> words.format(text + "-short", values));
    }

    public static MessageFormatter words(MessageContent letter) {
        return MessageFormatter.of(letter.library().translations(), letter.recipient())
                .forRoom(letter.place()
                        .filter(MessageContent.SeatLocation::isRoom)
                        .isPresent());
    }

    private static List<String> details(
            MessageContent letter, MessageFormatter words, Map<String, String> values, String subject) {
        Optional<String> place = letter.place().map(each -> place(each, words, values));
        Optional<String> time = Optional.ofNullable(values.get("when")).filter(when -> !subject.contains(when));
        return Stream.of(
                        place,
                        time,
                        words.format("host", values),
                        words.format("reason", values),
                        words.format("room-answer", values))
                .flatMap(Optional::stream)
                .toList();
    }

    private static String place(MessageContent.SeatLocation place, MessageFormatter words, Map<String, String> values) {
        String floor = NUMBER.matcher(place.floor()).matches()
                ? words.format("floor", Map.of("floor", place.floor())).orElseThrow()
                : place.floor();
        return Stream.of(words.format("seat", values).orElse(""), place.area(), floor, place.branch())
                .map(SingleLine::of)
                .filter(name -> !name.isEmpty())
                .distinct()
                .collect(Collectors.joining(" · "));
    }

    private static Map<String, String> values(MessageContent letter, MessageFormatter words) {
        Map<String, String> values = new HashMap<>();
        PersonalNotice notice = letter.notice();
        ZoneId zone = letter.library().zone();
        letter.place().map(MessageContent.SeatLocation::seat).ifPresent(seat -> put(values, "seat", seat));

        put(
                values,
                switch (notice.kind()) {
                    case SEAT_FREE -> "message";
                    case INVITED -> "host";
                    case PAUSED_HERE -> "place";
                    default -> "reason";
                },
                notice.kind() == PersonalNotice.Kind.INVITED ? withoutLinks(notice.reason()) : notice.reason());
        put(values, "answer", withoutLinks(letter.roomAnswer()));
        notice.until().ifPresent(until -> {
            put(values, "until", formatRelative(displayDeadline(until, zone), notice.time(), zone, words));
            put(values, "day", words.formatDay(until, zone));
        });
        notice.reservation()
                .flatMap(Reservation::checkInDeadline)
                .ifPresent(deadline -> put(
                        values,
                        "deadline",
                        formatRelative(displayDeadline(deadline, zone), notice.time(), zone, words)));
        notice.reservation().map(Reservation::slot).or(notice::period).ifPresent(slot -> {
            put(values, "when", formatSlot(slot, zone, words));
            put(values, "start", formatRelative(slot.start(), notice.time(), zone, words));
            put(values, "end", formatRelative(slot.end(), notice.time(), zone, words));
        });
        return values;
    }

    /** Removes the words that mail programs would turn into links, because users write these texts. */
    private static String withoutLinks(String text) {
        return LINK.matcher(text).replaceAll("…");
    }

    static void put(Map<String, String> values, String name, String text) {
        String clean = SingleLine.of(text);
        if (!clean.isEmpty()) {
            values.put(name, clean);
        }
    }

    /** Formats a slot's day, start and end. A long slot that passes midnight also shows its last day. */
    private static String formatSlot(Slot slot, ZoneId zone, MessageFormatter words) {
        String start = formatDateTime(slot.start(), zone, words);
        Instant midnight = slot.start()
                .atZone(zone)
                .toLocalDate()
                .plusDays(1)
                .atStartOfDay(zone)
                .toInstant();
        if (slot.end().isAfter(midnight) && slot.length().compareTo(Duration.ofHours(12)) >= 0) {
            return start + " – " + formatDateTime(slot.end(), zone, words);
        }
        return slot.end().isAfter(slot.start()) ? start + " – " + words.formatTime(slot.end(), zone) : start;
    }

    /** Returns 23:59 of the day before for a deadline at midnight, which readers could take for a day later. */
    static Instant displayDeadline(Instant moment, ZoneId zone) {
        Instant midnight = LocalDate.ofInstant(moment, zone).atStartOfDay(zone).toInstant();
        return Duration.between(midnight, moment).toMinutes() == 0 ? midnight.minusSeconds(60) : moment;
    }

    /** Formats a time, leaving out the date if it is the day of the message. */
    private static String formatRelative(Instant moment, Instant now, ZoneId zone, MessageFormatter words) {
        boolean isToday =
                moment.atZone(zone).toLocalDate().equals(now.atZone(zone).toLocalDate());
        return isToday ? words.formatTime(moment, zone) : formatDateTime(moment, zone, words);
    }

    static String formatDateTime(Instant moment, ZoneId zone, MessageFormatter words) {
        return words.format(
                        "moment", Map.of("day", words.formatDay(moment, zone), "time", words.formatTime(moment, zone)))
                .orElseThrow();
    }
}
