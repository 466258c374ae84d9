package dlsms.term;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.term.judge.Step;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What happened in a term, kept so that it can be told when a promise is broken. */
final class TermLog {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("EEE dd MMM HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final int LAST_LINES = 6;

    private final List<Person> people;
    private final List<Line> lines = new ArrayList<>();

    /** Texts are made only when they are read, because most terms have no failure to explain. */
    private record Line(Instant time, UserId subject, Supplier<String> text) {}

    TermLog(List<Person> people) {
        this.people = people;
    }

    void add(Instant time, UserId subject, Supplier<String> text) {
        lines.add(new Line(time, subject, text));
    }

    void add(Step step) {
        if (!step.events().isEmpty() || !(step.command() instanceof PresenceCommand.PassGate)) {
            add(step.time(), step.actor().user(), () -> describe(step));
        }
    }

    private String describe(Step step) {
        var text = new StringBuilder(CommandCodec.describeAnonymously(new Request("", step.actor(), step.command())));
        if (step.outcome() instanceof Outcome.Rejected why) {
            text.append("\n      refused: ").append(why.text());
        }
        for (LibraryEvent event : step.events()) {
            event.recordChange()
                    .filter(changed -> changed.cause() != Cause.PASSED_GATE
                            && changed.cause() != Cause.USE_COUNTED
                            && changed.cause() != Cause.DRAW_COUNTED)
                    .ifPresent(changed -> text.append("\n      ")
                            .append(changed.cause().auditName())
                            .append(describe(changed.record())));
        }
        step.notices().stream()
                .filter(notice -> !notice.kind().isOwnAction())
                .forEach(notice -> text.append("\n      %s is told: %s".formatted(name(notice.user()), notice.name())));
        return text.toString();
    }

    private String describe(StateRecord record) {
        return switch (record) {
            case Reservation one ->
                ": reservation %s of %s at seat %s, %s, %s%s"
                        .formatted(
                                one.id(),
                                name(one.user()),
                                one.seat(),
                                period(one.slot()),
                                one.status(),
                                one.isAway() ? ", away" : "");
            case WaitlistEntry one ->
                ": entry %s of %s, %s%s"
                        .formatted(
                                one.id(),
                                name(one.user()),
                                one.requestedPeriod().map(TermLog::period).orElse("any time"),
                                one.offer()
                                        .map(offer -> ", offered seat " + offer.seat())
                                        .orElse(""));
            case DrawEntry one ->
                ": %s, %s".formatted(name(one.user()), period(one.criteria().slot()));
            case User one -> ": " + name(one.id());
            case Seat one -> ": seat " + one.id();
            default -> "";
        };
    }

    private static String period(Slot slot) {
        return TIME.format(slot.start()) + " to " + TIME.format(slot.end()).substring("Mon 02 Mar ".length());
    }

    String name(UserId user) {
        if (user.value() > people.size()) {
            return "a program (" + user + ")";
        }
        return user.value() == 0 ? "the library" : people.get(user.value() - 1).name() + " (" + user + ")";
    }

    /** Returns the last lines up to a moment that concern a user, and the very last ones whoever they concern. */
    String excerpt(UserId user, Instant moment, int linesMax) {
        List<String> all = lines.stream()
                .filter(line -> !line.time().isAfter(moment))
                .map(line -> TIME.format(line.time()) + "  " + name(line.subject()) + ": "
                        + line.text().get())
                .toList();
        List<String> told = IntStream.range(0, all.size())
                .filter(at -> at >= all.size() - LAST_LINES
                        || all.get(at).contains(name(user))
                        || all.get(at).contains("user " + user + " "))
                .mapToObj(all::get)
                .toList();
        return told.stream().skip(Math.max(0, told.size() - linesMax)).collect(Collectors.joining("\n"));
    }
}
