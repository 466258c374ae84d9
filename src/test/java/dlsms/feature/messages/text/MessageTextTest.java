package dlsms.feature.messages.text;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.LoanUpdate;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.feature.messages.SampleLoanMessages;
import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.mail.CalendarUpdate;
import dlsms.wire.v1.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the wording of messages. messages.md lists all texts for the people who edit them. */
class MessageTextTest {

    private static final Path PAGE = Path.of("src/test/resources/messages.md");
    private static final Path MADE = Path.of("target/messages.md");
    private static final List<String> LANGUAGES = List.of("en", "de", "zh");

    private static final String HEAD = """
            # What people read in messages

            Subject, advice and next step of each kind, with example values. After a change of
            `src/main/resources/dlsms/languages/*.json`, run `bin/test MessageTextTest`. It writes the new
            version of this file to `target/messages.md` and fails until you copy it here.

            | kind | English | Deutsch | 中文 |
            |---|---|---|---|
            """;

    @Test
    void everyMessageKindIsTranslatedIntoEveryLanguage() throws IOException {
        Stream<String> ofSeats = Stream.of(PersonalNotice.Kind.values())
                .filter(kind -> kind != PersonalNotice.Kind.LOAN && !kind.isOnlyForWebhooks())
                .map(kind -> row(kind.name(), language -> SampleMessages.of(kind, language)));
        Stream<String> ofLoans = Stream.of(LoanUpdate.Step.values())
                .map(step -> row(step.name(), language -> SampleLoanMessages.of(step, language)));
        String made = Stream.concat(ofSeats, ofLoans).collect(Collectors.joining("", HEAD, ""));
        Files.writeString(MADE, made);

        assertThat(PAGE).hasContent(made);
    }

    @Test
    void cancellationSaysIfTheStayStillCounts() {
        for (String reason : List.of("", "Exam")) {
            var campus = new Campus();
            Reservation stay = Campus.accepted(campus.ann.sitsDown(Campus.DESK, campus.at("12:00")));
            campus.waitsUntil("09:00");
            Reservation cancelled = Campus.accepted(
                    campus.library.does(Library.STAFF.withReason(reason), new LibraryCommand.Cancel(stay.id())));
            var notice = PersonalNotice.of(
                    new NoticeId(1, 1), stay.user(), PersonalNotice.Kind.CANCELLED, campus.library.now(), cancelled);

            assertThat(MessageText.of(SampleMessages.of(notice, "en", SampleMessages.PLACE))
                            .advice())
                    .contains(reason.isEmpty() ? "still counts" : "has cancelled it");
        }
    }

    @Test
    void periodFromMidnightToMidnightIsAllDay() {
        var day = new Slot(Instant.parse("2026-12-08T23:00:00Z"), Instant.parse("2026-12-09T23:00:00Z"));
        var notice = SampleMessages.notice(PersonalNotice.Kind.SEAT_FREE, 1, "").withPeriod(day);

        MessageText text = MessageText.of(SampleMessages.of(notice, "en", SampleMessages.PLACE));

        assertThat(text.details()).contains("Wednesday 9 December, all day");
    }

    @Test
    void periodUntilTheNextMorningNamesItsLastDay() {
        var day = new Slot(SampleMessages.NOW, SampleMessages.NOW.plus(Duration.ofHours(24)));
        var notice = SampleMessages.notice(PersonalNotice.Kind.SEAT_FREE, 1, "").withPeriod(day);

        MessageText text = MessageText.of(SampleMessages.of(notice, "en", SampleMessages.PLACE));

        assertThat(text.subject() + text.details()).containsPattern("Tue.* – Wed");
    }

    private static String row(String kind, Function<String, MessageContent> inLanguage) {
        return LANGUAGES.stream()
                .map(language -> cell(inLanguage.apply(language), language))
                .collect(Collectors.joining(" | ", "| `" + kind + "` | ", " |\n"));
    }

    private static String cell(MessageContent letter, String language) {
        MessageText text = MessageText.of(letter);
        assertThat(text.language().tag()).isEqualTo(language);
        assertThat(text.subject())
                .as("%s in %s", letter.notice().name(), language)
                .doesNotContain("{")
                .hasSizeLessThan(90)
                .isNotEqualTo(MessageText.formatterFor(letter)
                        .format("other", Map.of())
                        .orElseThrow());
        return (text.subject() + "<br>" + text.body()).replaceFirst("<br>$", "");
    }

    @Test
    void apiHasANoticeKindForEachLoanStepShownOnPages() {
        assertThat(Stream.of(Notice.Kind.values()).map(Enum::name))
                .containsAll(Stream.of(LoanUpdate.Step.values())
                        .filter(LoanUpdate.Step::isShownOnPages)
                        .map(Enum::name)
                        .toList());
    }

    @Test
    void offerShowsTheSeatAndTimesInTheLibrarysTimeZone() {
        PersonalNotice notice = SampleMessages.notice(PersonalNotice.Kind.SEAT_FREE, 1, "A seat has become available");
        MessageText text =
                MessageText.of(SampleMessages.of(notice.withPeriod(SampleMessages.TIME), "en", SampleMessages.PLACE));

        assertThat(text.subject()).isEqualTo("Seat A5 is available: accept by 14:10");
        assertThat(text.advice()).isEqualTo("Accept by 14:10, or the offer expires and your waitlist entry ends.");
        assertThat(text.details())
                .containsExactly(
                        "Seat A5 · Reading room · Floor 2 · Main library", "Tuesday 8 December, 15:00 – 17:00");
    }

    @Test
    void cancellationShowsTheStaffReasonOnOneLine() {
        PersonalNotice notice =
                SampleMessages.notice(PersonalNotice.Kind.CANCELLED, 1, "Water\r\nin the\u202e \"reading\" room");
        MessageText text = MessageText.of(SampleMessages.of(notice, "de", SampleMessages.PLACE));

        assertThat(text.subject())
                .isEqualTo("Ihre Reservierung für Platz A5 wurde storniert: Dienstag, 8. Dezember, 15:00 – 17:00");
        assertThat(text.details()).last().isEqualTo("Grund: Water in the \"reading\" room");
    }

    @Test
    void timeOnAnotherDayIncludesTheDate() {
        var tomorrow = new Slot(
                SampleMessages.TIME.start().plus(Duration.ofDays(1)),
                SampleMessages.TIME.end().plus(Duration.ofDays(1)));
        PersonalNotice notice = SampleMessages.notice(PersonalNotice.Kind.ENDS_SOON, 1, "");
        var other = new PersonalNotice(
                notice.id(),
                notice.user(),
                notice.kind(),
                notice.time(),
                notice.reservation().map(each -> each.withSlot(tomorrow)),
                notice.seat(),
                notice.until(),
                notice.since(),
                "",
                Optional.empty(),
                Optional.empty());

        assertThat(MessageText.of(SampleMessages.of(other, "en", SampleMessages.PLACE))
                        .subject())
                .isEqualTo("Your reservation for seat A5 ends at Wednesday 9 December, 17:00");
    }

    /** Without isolation, a Hebrew name would move the adjacent number to its other side. */
    @Test
    void rightToLeftNamesAreIsolated() {
        var place = new MessageContent.SeatLocation("אולם 5", "", "", "");
        PersonalNotice notice = SampleMessages.notice(PersonalNotice.Kind.SEAT_FREE, 1, "A seat has become available");

        assertThat(MessageText.of(SampleMessages.of(notice, "en", place)).subject())
                .isEqualTo("Seat \u2068אולם 5\u2069 is available: accept by 14:10");
    }

    @Test
    void roomsAreNeverCalledSeats() {
        var room = new MessageContent.SeatLocation("G4", "", "", "", true);
        assertThat(PersonalNotice.Kind.values())
                .filteredOn(kind -> kind != PersonalNotice.Kind.LOAN)
                .allSatisfy(kind -> {
                    MessageContent letter = SampleMessages.of(SampleMessages.notice(kind, 1, ""), "en", room);
                    assertThat(MessageText.of(letter) + " " + CalendarUpdate.of(letter))
                            .doesNotContainPattern("(?i)seat G4|(the|your|another) seat\\b");
                });
    }

    @Test
    void deadlineAtMidnightIsTheLastMinuteOfTheDayBefore() {
        PersonalNotice offer = SampleMessages.notice(PersonalNotice.Kind.SEAT_FREE, 1, "");
        var late = new PersonalNotice(
                offer.id(),
                offer.user(),
                offer.kind(),
                offer.time(),
                offer.reservation(),
                offer.seat(),
                Optional.of(Instant.parse("2027-01-09T23:00:00Z")),
                offer.since(),
                "",
                Optional.empty(),
                Optional.empty());
        assertThat(MessageText.of(SampleMessages.of(late, "en", SampleMessages.PLACE))
                        .subject())
                .contains("9 January, 23:59");
    }
}
