package dlsms.feature.messages;

import dlsms.core.seat.Party;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.value.Slot;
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

    public static MessageText of(Letter letter) {
        if (letter.loan().isPresent()) {
            return LoanText.of(letter);
        }
        MessageWords words = words(letter);
        Map<String, String> values = values(letter, words);
        String name = letter.notice().kind().name();
        MessageText usual = of(words, letter.notice().isForSeries() ? name + "-series" : name, values);
        MessageText text = letter.notice()
                .reservation()
                .filter(Reservation::isPending)
                .map(room -> usual.pending(letter.notice().kind(), room.party(), words, values))
                .orElse(usual);
        String advice = letter.notice().isReminderWithoutCheckIn()
                ? words.say("no-check-in", values).orElseThrow()
                : text.advice();
        return new MessageText(text.language(), text.subject(), advice, details(letter, words, values, text.subject()));
    }

    /** Returns the lines of the paragraph that the library adds to every email, if any. */
    List<String> paragraph() {
        return language.say("email", "paragraph", Map.of())
                .orElseThrow()
                .strip()
                .lines()
                .toList();
    }

    /** Returns the text for a room that still awaits guests or approval. */
    private MessageText pending(PersonalNotice.Kind kind, Party party, MessageWords words, Map<String, String> values) {
        String awaited =
                party.approveBy().isEmpty() ? "guests" : party.confirmBy().isEmpty() ? "approval" : "both";
        String waiting = words.say("awaits." + awaited, values).orElseThrow();
        String otherAdvice = switch (kind) {
            case APPROVAL_REQUESTED, MEETING_CANCELLED, OWN_DECLINED -> advice;
            case CHECK_IN_SOON, MEETING_SOON -> waiting; // nobody can check in yet
            default -> advice.isEmpty() ? waiting : joined(advice, waiting, words);
        };
        return new MessageText(
                language, words.say(kind.name() + ".subject-pending", values).orElse(subject), otherAdvice, details);
    }

    private static String joined(String first, String second, MessageWords words) {
        return words.say("sentences", Map.of("first", first, "second", second)).orElseThrow();
    }

    /** Returns the named text from the language files, without details. */
    static MessageText of(MessageWords words, String name, Map<String, String> values) {
        return new MessageText(
                words.language(),
                say(words, name + ".subject", values)
                        .orElseGet(() -> words.say("other", values).orElseThrow()),
                say(words, name + ".advice", values).orElse(""),
                List.of());
    }

    private static Optional<String> say(MessageWords words, String text, Map<String, String> values) {
        return words.say(text, values).or(() -> words.say(text + "-short", values));
    }

    static MessageWords words(Letter letter) {
        return MessageWords.of(letter.library().translations(), letter.reader())
                .aboutRoom(letter.place().filter(Letter.SeatLocation::isRoom).isPresent());
    }

    private static List<String> details(Letter letter, MessageWords words, Map<String, String> values, String subject) {
        Optional<String> place = letter.place().map(each -> place(each, words, values));
        Optional<String> time = Optional.ofNullable(values.get("when")).filter(when -> !subject.contains(when));
        return Stream.of(
                        place,
                        time,
                        words.say("host", values),
                        words.say("reason", values),
                        words.say("room-answer", values))
                .flatMap(Optional::stream)
                .toList();
    }

    private static String place(Letter.SeatLocation place, MessageWords words, Map<String, String> values) {
        String floor = NUMBER.matcher(place.floor()).matches()
                ? words.say("floor", Map.of("floor", place.floor())).orElseThrow()
                : place.floor();
        return Stream.of(words.say("seat", values).orElse(""), place.area(), floor, place.branch())
                .map(PlainLine::of)
                .filter(name -> !name.isEmpty())
                .distinct()
                .collect(Collectors.joining(" · "));
    }

    private static Map<String, String> values(Letter letter, MessageWords words) {
        Map<String, String> values = new HashMap<>();
        PersonalNotice notice = letter.notice();
        ZoneId zone = letter.library().zone();
        letter.place().map(Letter.SeatLocation::seat).ifPresent(seat -> put(values, "seat", seat));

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
            put(values, "until", near(deadline(until, zone), notice.time(), zone, words));
            put(values, "day", words.day(until, zone));
        });
        notice.reservation()
                .flatMap(Reservation::checkInDeadline)
                .ifPresent(deadline ->
                        put(values, "deadline", near(deadline(deadline, zone), notice.time(), zone, words)));
        notice.reservation().map(Reservation::slot).or(notice::wanted).ifPresent(slot -> {
            put(values, "when", when(slot, zone, words));
            put(values, "start", near(slot.start(), notice.time(), zone, words));
            put(values, "end", near(slot.end(), notice.time(), zone, words));
        });
        return values;
    }

    /** Removes the words that mail programs would turn into links, because users write these texts. */
    private static String withoutLinks(String text) {
        return LINK.matcher(text).replaceAll("…");
    }

    static void put(Map<String, String> values, String name, String text) {
        String clean = PlainLine.of(text);
        if (!clean.isEmpty()) {
            values.put(name, clean);
        }
    }

    /** Formats a slot's day, start and end. A long slot that passes midnight also shows its last day. */
    private static String when(Slot slot, ZoneId zone, MessageWords words) {
        String start = moment(slot.start(), zone, words);
        Instant midnight = slot.start()
                .atZone(zone)
                .toLocalDate()
                .plusDays(1)
                .atStartOfDay(zone)
                .toInstant();
        if (slot.end().isAfter(midnight) && slot.length().compareTo(Duration.ofHours(12)) >= 0) {
            return start + " – " + moment(slot.end(), zone, words);
        }
        return slot.end().isAfter(slot.start()) ? start + " – " + words.clock(slot.end(), zone) : start;
    }

    /** Returns 23:59 of the day before for a deadline at midnight, which readers could take for a day later. */
    static Instant deadline(Instant moment, ZoneId zone) {
        Instant midnight = LocalDate.ofInstant(moment, zone).atStartOfDay(zone).toInstant();
        return Duration.between(midnight, moment).toMinutes() == 0 ? midnight.minusSeconds(60) : moment;
    }

    /** Formats a time, leaving out the date if it is the day of the message. */
    private static String near(Instant moment, Instant now, ZoneId zone, MessageWords words) {
        boolean isToday =
                moment.atZone(zone).toLocalDate().equals(now.atZone(zone).toLocalDate());
        return isToday ? words.clock(moment, zone) : moment(moment, zone, words);
    }

    static String moment(Instant moment, ZoneId zone, MessageWords words) {
        return words.say("moment", Map.of("day", words.day(moment, zone), "time", words.clock(moment, zone)))
                .orElseThrow();
    }
}
