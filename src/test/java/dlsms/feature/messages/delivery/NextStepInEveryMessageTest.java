package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Cause;
import dlsms.core.model.MessageDefaults;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatText;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.Proof;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.feature.messages.mail.CalendarUpdate;
import dlsms.feature.messages.push.PushNotification;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageText;
import dlsms.integration.language.Html;
import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Plays stories that cause every kind of message about a reservation, in every language, and writes the messages to
 * {@code target/next-steps.html}. The deadline that a message must name is found by letting the rules run, not by
 * asking the code under test.
 */
class NextStepInEveryMessageTest {

    private static final Path PAGE = Path.of("target/next-steps.html");

    /** The kinds that are about no reservation, or are never sent to its users. */
    private static final Set<Kind> OTHER_KINDS = EnumSet.of(
            Kind.SEAT_FREE,
            Kind.WAITS_ON,
            Kind.CLOSED_THEN,
            Kind.WAIT_ENDED,
            Kind.TAKEN_OFF_WAITLIST,
            Kind.WAIT_CHANGED,
            Kind.WAIT_EXPIRED,
            Kind.OFFER_TIME_OVER,
            Kind.WAIT_SEAT_CLOSED,
            Kind.WAIT_SEAT_CHANGED,
            Kind.WAIT_NO_MATCH,
            Kind.WAIT_HAS_SEAT,
            Kind.DRAW_DAY_HAS_ENTRY,
            Kind.OFFER_OVER,
            Kind.PAUSED,
            Kind.PAUSED_HERE,
            Kind.PAUSE_LIFTED,
            Kind.BLOCKED,
            Kind.UNBLOCKED,
            Kind.PASSWORD_SET,
            Kind.ACCOUNT_ENDS,
            Kind.LENT_SEAT_CLOSED,
            Kind.LOAN,
            Kind.DRAW_LOST,
            Kind.DRAW_REFUSED,
            Kind.DRAW_STOPPED,
            Kind.DRAW_CHANGED,
            Kind.DRAW_SKIPPED,
            Kind.DRAW_PARTY_WON,
            Kind.APPROVAL_REQUESTED,
            Kind.OWN_CHECKED_IN,
            Kind.OWN_CHECKED_OUT);

    private static final Map<String, Consumer<Campus>> STORIES = new LinkedHashMap<>();

    static {
        STORIES.put("A desk, with no rules set", campus -> {
            campus.library.does(new LibraryCommand.ChangePlace(
                    Scope.ALL, MessageDefaults.of(Map.of(), 24).toChange()));
            Reservation own = accepted(campus.ann.reserves(DESK, campus.from("2026-03-04 10:00", "12:00")));
            campus.ann.changesEnd(own, campus.at("2026-03-04 13:00"));
            waitsUntil(campus, "2026-03-03 10:00", "2026-03-04 09:45", "10:15");
        });
        STORIES.put("The library reserves, moves, shortens and cancels", campus -> {
            campus.sets("{no_shows_max: 3, check_in_early_minutes: 15}");
            campus.changes(
                    DESK,
                    SeatChange.builder()
                            .text(SeatText.NOTE, "The lamp’s switch is under the desk.")
                            .build());
            campus.changes(
                    OTHER_DESK,
                    SeatChange.builder().feature(SeatFeature.ACCESSIBLE, true).build());
            Reservation made = accepted(campus.library.reserve(1, 1, campus.from("14:00", "16:00")));
            Reservation moved = accepted(campus.library.does(new LibraryCommand.Move(made.id(), OTHER_DESK)));
            campus.changes(
                    OTHER_DESK,
                    SeatChange.builder().feature(SeatFeature.ACCESSIBLE, false).build());
            campus.library.does(new LibraryCommand.ChangeEnd(moved.id(), campus.at("15:00")));
            waitsUntil(campus, "13:45");
            campus.library.cancel(moved);
            campus.ann.cancels(accepted(campus.ann.reserves(DESK, campus.from("16:00", "17:00"))));
        });
        STORIES.put("A series, and then new rules", campus -> {
            campus.ann.reservesSeveral(
                    DESK, campus.from("2026-03-03 10:00", "12:00"), campus.from("2026-03-10 10:00", "12:00"));
            campus.sets("{presence: 'desk', no_shows_max: 2}");
            campus.sets("{no_check_in: true}");
        });
        STORIES.put("Two reservations of one desk", campus -> {
            Reservation first = accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
            campus.ann.reserves(DESK, campus.from("10:00", "12:00"));
            waitsUntil(campus, "09:45");
            campus.ann.checksOut(first);
            waitsUntil(campus, "10:00");
        });
        STORIES.put("An early check-out", campus -> {
            Reservation stay = accepted(campus.ann.reserves(DESK, campus.from("08:00", "12:00")));
            campus.ann.checksIn(stay);
            waitsUntil(campus, "09:00");
            campus.ann.checksOut(stay);
        });
        STORIES.put("Gates, breaks and an empty seat", campus -> {
            campus.sets("{away_minutes: 30, presence: 'code', no_shows_max: 3, late_return_counts: true}");
            campus.ann.reserves(DESK, campus.from("09:00", "12:00"));
            campus.ben.reserves(OTHER_DESK, campus.from("09:00", "12:00"));
            waitsUntil(campus, "09:00", "09:15");
            campus.passes(campus.ann, true, "09:10");
            campus.cem.does(new LibraryCommand.SitDown(
                    campus.cem.id(), OTHER_DESK, campus.at("12:00"), Optional.of(Proof.CODE)));
            campus.passes(campus.ben, true, "09:10");
            waitsUntil(campus, "10:00");
            campus.passes(campus.ann, false, "10:00");
            campus.library.does(new PresenceCommand.ReportEmpty(OTHER_DESK, Optional.empty()));
            waitsUntil(campus, "10:30");
        });
        STORIES.put("The end of a stay", campus -> {
            var morning = new SpecialDay(List.of(new OpenSpan(8 * 60, 12 * 60)), "");
            var days = new TreeMap<>(Map.of(LocalDate.parse("2026-03-02"), morning));
            campus.library.does(
                    new LibraryCommand.SetOpeningHours(Scope.ALL, Optional.empty(), days, new TreeSet<>(), true));
            campus.ann.sitsDown(DESK, campus.at("10:00"));
            campus.ben.sitsDown(OTHER_DESK, campus.at("12:00"));
            waitsUntil(campus, "09:45", "11:45");
        });
        STORIES.put("A room with guests and approval", campus -> {
            campus.sets("{confirmations_min: 1, approval_hours: 4, no_shows_max: 3}");
            campus.changes(
                    ROOM,
                    SeatChange.builder()
                            .text(SeatText.NOTE, "Collect the key at the entrance desk.")
                            .build());
            Reservation room =
                    accepted(campus.ann.reserves(ROOM, campus.from("14:00", "16:00"), campus.ben, campus.cem));
            campus.ben.confirms(room);
            campus.decides(room, true);
            campus.cem.confirms(room);
            campus.cem.declines(room);
            campus.ann.changesEnd(room, campus.at("15:30"));
            waitsUntil(campus, "13:45");
            campus.ann.comesWith(room, 2, campus.cem);
        });
        STORIES.put("A room that becomes too small", campus -> {
            accepted(campus.ann.reserves(ROOM, campus.from("14:00", "16:00"), campus.ben, campus.cem));
            campus.changes(ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 2));
        });
        STORIES.put("A desk that is reported as broken", campus -> {
            campus.sets("{no_shows_max: 3}");
            campus.ben.reserves(DESK, campus.from("14:00", "16:00"));
            Reservation own = accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
            campus.ann.does(new LibraryCommand.ReportProblem(own.id(), SeatProblem.Kind.BROKEN, Optional.empty()));
        });
        STORIES.put("Rooms that fall through", campus -> {
            campus.sets("{confirmations_min: 1, approval_hours: 4}");
            Reservation room = accepted(campus.ann.reserves(ROOM, campus.from("14:00", "15:00"), campus.ben));
            campus.decides(accepted(campus.ann.moves(room, Campus.OTHER_ROOM)), false);
            campus.ben.confirms(accepted(campus.ann.reserves(ROOM, campus.from("15:00", "16:00"), campus.ben)));
            campus.decides(accepted(campus.ann.reserves(ROOM, campus.from("16:00", "17:00"), campus.ben)), true);
            waitsUntil(campus, "12:00", "16:15");
        });
        STORIES.put("The daily draw", campus -> {
            campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '12:00'}");
            campus.ann.entersDraw(campus.from("2026-03-03 09:00", "12:00"), Campus.anyIn("Silent"));
            campus.draws();
        });
    }

    private static void waitsUntil(Campus campus, String... times) {
        for (String time : times) {
            campus.waitsUntil(time);
        }
    }

    /** @param lostAt when the reservation is lost if nobody does anything more; empty if it isn't */
    private record Told(String story, MessageContent message, Optional<Instant> lostAt, boolean isNoShow) {}

    @Test
    void everyMessageNamesTheDeadlineAndItsConsequence() throws IOException {
        var page = new StringBuilder("<!doctype html><meta charset=utf-8><title>Next steps</title>\n");
        List<Told> all = new ArrayList<>();
        for (Language language : Translations.bundled().all()) {
            page.append("<h1>").append(language.tag()).append("</h1>\n");
            STORIES.forEach((title, story) -> {
                List<Told> told = play(title, story, language);
                page.append("<h2>").append(title).append("</h2>\n");
                told.forEach(each -> page.append(toHtml(each.message())));
                all.addAll(told);
            });
        }
        Files.writeString(PAGE, page);

        assertThat(all.stream().map(each -> each.message().notice().kind()).collect(Collectors.toSet()))
                .containsAll(EnumSet.complementOf(EnumSet.copyOf(OTHER_KINDS)));
        assertThat(all)
                .filteredOn(each -> each.lostAt().isPresent())
                .allSatisfy(NextStepInEveryMessageTest::checkDeadline);
    }

    private static List<Told> play(String title, Consumer<Campus> story, Language language) {
        var campus = new Campus();
        var mailbox = new Mailbox(campus, language.tag(), Translations.bundled());
        List<Told> told = new ArrayList<>();
        mailbox.setListener(message -> told.add(withOutcome(title, campus, message)));
        story.accept(campus);
        return told;
    }

    /** Finds out, in a copy of the library, what happens to the message's reservation if nobody acts. */
    private static Told withOutcome(String story, Campus campus, MessageContent message) {
        Optional<Reservation> reservation = message.notice()
                .reservation()
                .flatMap(each -> campus.library.state.reservation(each.id()))
                .filter(each -> each.status().isOpen()
                        && each.members().contains(message.recipient().id()));
        if (reservation.isEmpty()) {
            return new Told(story, message, Optional.empty(), false);
        }
        Library copy = campus.library.restarted(campus.library.state.policy());
        Instant end = reservation.get().slot().end();
        while (copy.status(reservation.get()).filter(Reservation.Status::isOpen).isPresent()) {
            copy.waitUntil(copy.state.nextDeadline().orElseThrow());
            copy.events.clear();
            copy.tick();
        }
        boolean isNoShow = message.recipient().id().equals(reservation.get().user())
                && copy.events.stream()
                        .flatMap(event -> event.recordChange().stream())
                        .anyMatch(changed -> changed.cause() == Cause.NO_SHOW_COUNTED
                                && changed.record().number()
                                        == message.recipient().number());
        return new Told(story, message, Optional.of(copy.now()).filter(end::isAfter), isNoShow);
    }

    private static void checkDeadline(Told told) {
        MessageContent message = told.message();
        var times = MessageText.timesFor(message);
        String about = told.story() + ": " + message.notice().kind() + " in "
                + times.language().tag();
        String deadline =
                times.relativeTo(message.notice().time(), told.lostAt().orElseThrow());
        String penalty =
                times.language().format("email", "next.no-show", Map.of()).orElseThrow();
        String step = MessageText.of(message).nextStep();

        assertThat(step).as(about).contains(deadline);
        assertThat(step.contains(penalty)).as(about + " names the penalty").isEqualTo(told.isNoShow());
        assertThat(PushNotification.of(message).toJson()).as(about).contains(step);
        CalendarUpdate.of(message)
                .ifPresent(update -> assertThat(update.event().description())
                        .as(about)
                        .contains(times.dayAndTime(told.lostAt().orElseThrow())));
    }

    private static String toHtml(MessageContent message) {
        String buttons =
                message.links().stream().map(link -> "[" + link.label() + "]").collect(Collectors.joining(" "));
        return "<h3>%s, to %s at %s</h3>\n<pre>%s</pre>\n"
                .formatted(
                        message.notice().kind(),
                        message.recipient().name(),
                        message.notice().time(),
                        Html.escape(Mailbox.text(message) + "\n" + buttons));
    }
}
