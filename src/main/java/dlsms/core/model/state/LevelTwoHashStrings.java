package dlsms.core.model.state;

import dlsms.core.lot.PublicNumber;
import dlsms.core.lot.Ticket;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.PlanShape;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The strings that {@link StateHash} hashes up to level 2. They match the {@code toString()} output of release b6fc068.
 * Never change them, even when a class or field is renamed or added.
 */
final class LevelTwoHashStrings {

    private LevelTwoHashStrings() {}

    static String of(NoticeId id) {
        return id.index() + "-" + id.number();
    }

    static String of(PlanShape shape) {
        return (shape.kind().name() + " " + shape.x() + "," + shape.y() + " " + shape.width() + "x" + shape.height()
                        + " " + shape.text())
                .strip();
    }

    static String of(LoanRecord record) {
        return switch (record) {
            case LoanPlace place -> place(place);
            case Loan loan -> loan(loan);
            case Allocation allocation -> allocation(allocation);
            case Application application -> application(application);
        };
    }

    private static String place(LoanPlace place) {
        return record(
                "LoanPlace",
                "number=" + place.number(),
                "branch=" + place.branch(),
                "area=" + place.area(),
                "label=" + place.label(),
                "kind=" + place.kind().name(),
                "seat=" + optional(place.seat(), SeatId::value),
                "outOfOrder=" + place.outOfOrder());
    }

    private static String loan(Loan loan) {
        return record(
                "Loan",
                "number=" + loan.number(),
                "place=" + loan.place(),
                "user=" + loan.user().value(),
                "allocation=" + loan.allocation(),
                "term=" + term(loan.term()),
                "key=" + key(loan.key()),
                "toldOfEnd=" + loan.expiryNotified());
    }

    private static String term(Loan.Term term) {
        return record(
                "Term",
                "days=" + days(term.days()),
                "slot=" + slot(term.slot()),
                "extensionDays=" + term.extensionDays(),
                "extended=" + term.extended(),
                "ended=" + optional(term.ended(), time -> time));
    }

    private static String key(LoanKey key) {
        return record(
                "LoanKey",
                "state=" + key.state().name(),
                "name=" + key.name(),
                "isCode=" + key.isCode(),
                "since=" + key.since(),
                "reminded=" + list(key.reminders(), time -> time));
    }

    private static String allocation(Allocation allocation) {
        return record(
                "Allocation",
                "number=" + allocation.number(),
                "terms=" + terms(allocation.terms()),
                "period=" + slot(allocation.period()),
                "announced=" + allocation.announced(),
                "draw=" + draw(allocation.draw()),
                "changes=" + list(allocation.changes(), LevelTwoHashStrings::change),
                "cancelled=" + optional(allocation.cancelled(), LevelTwoHashStrings::cancellation),
                "archived=" + allocation.archived());
    }

    private static String terms(AllocationTerms terms) {
        return record(
                "AllocationTerms",
                "title=" + terms.title(),
                "note=" + terms.note(),
                "branch=" + terms.branch(),
                "places=" + list(terms.places(), place -> place),
                "days=" + days(terms.days()),
                "applyUntil=" + terms.applyUntil(),
                "applicants=" + applicants(terms.applicants()),
                "number=" + number(terms.number()),
                "substitute=" + number(terms.substitute()),
                "answerHours=" + terms.answerHours(),
                "extensionDays=" + terms.extensionDays());
    }

    private static String applicants(AllocationTerms.Applicants applicants) {
        String weights = applicants.weights().entrySet().stream()
                .map(weight -> weight.getKey() + "=" + weight.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
        return record(
                "Applicants",
                "groups=" + list(applicants.groups(), group -> group),
                "unconfirmed=" + applicants.unconfirmed(),
                "weights=" + weights);
    }

    private static String number(PublicNumber number) {
        return record(
                "PublicNumber",
                "name=" + number.name(),
                "url=" + number.url(),
                "time=" + number.time(),
                "count=" + number.count());
    }

    private static String draw(DrawProgress draw) {
        return record(
                "DrawProgress",
                "freeze=" + optional(draw.freeze(), LevelTwoHashStrings::freeze),
                "entries=" + list(draw.entries(), LevelTwoHashStrings::entry),
                "mismatches=" + draw.mismatches(),
                "drawn=" + optional(draw.drawn(), LevelTwoHashStrings::drawn),
                "rounds=" + draw.rounds());
    }

    private static String freeze(DrawProgress.Freeze freeze) {
        return record("Freeze", "time=" + freeze.time(), "sha256=" + freeze.sha256(), "tickets=" + freeze.tickets());
    }

    private static String entry(DrawProgress.Entry entry) {
        return record("Entry", "by=" + entry.by().value(), "number=" + entry.number(), "time=" + entry.time());
    }

    private static String drawn(DrawProgress.Drawn drawn) {
        return record("Drawn", "number=" + drawn.number(), "time=" + drawn.time());
    }

    private static String change(Allocation.PlaceChange change) {
        return record(
                "PlaceChange",
                "kind=" + change.kind().name(),
                "place=" + change.place(),
                "afterRound=" + change.afterRound(),
                "time=" + change.time(),
                "reason=" + change.reason());
    }

    private static String cancellation(Allocation.Cancellation cancellation) {
        return record("Cancellation", "time=" + cancellation.time(), "reason=" + cancellation.reason());
    }

    private static String application(Application application) {
        return record(
                "Application",
                "number=" + application.number(),
                "allocation=" + application.allocation(),
                "user=" + application.user().value(),
                "ticket=" + ticket(application.ticket()),
                "status=" + application.status().name(),
                "award=" + award(application.award()),
                "keptAfter=" + list(application.keptAfter(), round -> round),
                "leaving=" + optional(application.leaving(), LevelTwoHashStrings::leaving));
    }

    private static String ticket(Ticket ticket) {
        return record(
                "Ticket",
                "code=" + ticket.code(),
                "weight=" + ticket.weight(),
                "wishes=" + list(ticket.wishes(), wish -> wish),
                "anyOther=" + ticket.anyOther());
    }

    private static String award(Application.Award award) {
        return record(
                "Award",
                "place=" + award.place(),
                "answerBy=" + optional(award.answerBy(), time -> time),
                "loan=" + award.loan(),
                "kept=" + award.kept());
    }

    private static String leaving(Application.Leaving leaving) {
        return record(
                "Leaving",
                "why=" + leaving.why().name(),
                "afterRound=" + leaving.afterRound(),
                "time=" + leaving.time(),
                "reason=" + leaving.reason());
    }

    private static String days(RuleTerms.Days days) {
        return record("Days", "first=" + days.first(), "last=" + days.last());
    }

    private static String slot(Slot slot) {
        return record("Slot", "start=" + slot.start(), "end=" + slot.end());
    }

    private static String record(String name, String... fields) {
        return name + "[" + String.join(", ", fields) + "]";
    }

    /** @param text returns a string, a number or an instant; the JDK specifies how these are formatted */
    private static <T> String optional(Optional<T> value, Function<T, Object> text) {
        return value.map(present -> "Optional[" + text.apply(present) + "]").orElse("Optional.empty");
    }

    private static <T> String list(List<T> values, Function<T, Object> text) {
        return values.stream().map(text).map(String::valueOf).collect(Collectors.joining(", ", "[", "]"));
    }
}
