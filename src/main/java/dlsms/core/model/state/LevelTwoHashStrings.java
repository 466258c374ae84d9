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
            case LoanPlace place -> formatPlace(place);
            case Loan loan -> formatLoan(loan);
            case Allocation allocation -> formatAllocation(allocation);
            case Application application -> formatApplication(application);
        };
    }

    private static String formatPlace(LoanPlace place) {
        return formatRecord(
                "LoanPlace",
                "number=" + place.number(),
                "branch=" + place.branch(),
                "area=" + place.area(),
                "label=" + place.label(),
                "kind=" + place.kind().name(),
                "seat=" + formatOptional(place.seat(), SeatId::value),
                "outOfOrder=" + place.outOfOrder());
    }

    private static String formatLoan(Loan loan) {
        return formatRecord(
                "Loan",
                "number=" + loan.number(),
                "place=" + loan.place(),
                "user=" + loan.user().value(),
                "allocation=" + loan.allocation(),
                "term=" + formatTerm(loan.term()),
                "key=" + formatKey(loan.key()),
                "toldOfEnd=" + loan.expiryNotified());
    }

    private static String formatTerm(Loan.Term term) {
        return formatRecord(
                "Term",
                "days=" + formatDays(term.days()),
                "slot=" + formatSlot(term.slot()),
                "extensionDays=" + term.extensionDays(),
                "extended=" + term.extended(),
                "ended=" + formatOptional(term.ended(), time -> time));
    }

    private static String formatKey(LoanKey key) {
        return formatRecord(
                "LoanKey",
                "state=" + key.state().name(),
                "name=" + key.name(),
                "isCode=" + key.isCode(),
                "since=" + key.since(),
                "reminded=" + formatList(key.reminders(), time -> time));
    }

    private static String formatAllocation(Allocation allocation) {
        return formatRecord(
                "Allocation",
                "number=" + allocation.number(),
                "terms=" + formatTerms(allocation.terms()),
                "period=" + formatSlot(allocation.period()),
                "announced=" + allocation.announced(),
                "draw=" + formatDraw(allocation.draw()),
                "changes=" + formatList(allocation.changes(), LevelTwoHashStrings::formatChange),
                "cancelled=" + formatOptional(allocation.cancelled(), LevelTwoHashStrings::formatCancellation),
                "archived=" + allocation.archived());
    }

    private static String formatTerms(AllocationTerms terms) {
        return formatRecord(
                "AllocationTerms",
                "title=" + terms.title(),
                "note=" + terms.note(),
                "branch=" + terms.branch(),
                "places=" + formatList(terms.places(), place -> place),
                "days=" + formatDays(terms.days()),
                "applyUntil=" + terms.applyUntil(),
                "applicants=" + formatApplicants(terms.applicants()),
                "number=" + number(terms.number()),
                "substitute=" + number(terms.substitute()),
                "answerHours=" + terms.answerHours(),
                "extensionDays=" + terms.extensionDays());
    }

    private static String formatApplicants(AllocationTerms.Applicants applicants) {
        String weights = applicants.weights().entrySet().stream()
                .map(weight -> weight.getKey() + "=" + weight.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
        return formatRecord(
                "Applicants",
                "groups=" + formatList(applicants.groups(), group -> group),
                "unconfirmed=" + applicants.unconfirmed(),
                "weights=" + weights);
    }

    private static String number(PublicNumber number) {
        return formatRecord(
                "PublicNumber",
                "name=" + number.name(),
                "url=" + number.url(),
                "time=" + number.time(),
                "count=" + number.count());
    }

    private static String formatDraw(DrawProgress draw) {
        return formatRecord(
                "DrawProgress",
                "freeze=" + formatOptional(draw.freeze(), LevelTwoHashStrings::formatFreeze),
                "entries=" + formatList(draw.entries(), LevelTwoHashStrings::formatEntry),
                "mismatches=" + draw.mismatches(),
                "drawn=" + formatOptional(draw.drawn(), LevelTwoHashStrings::formatDrawnNumber),
                "rounds=" + draw.rounds());
    }

    private static String formatFreeze(DrawProgress.Freeze freeze) {
        return formatRecord(
                "Freeze", "time=" + freeze.time(), "sha256=" + freeze.sha256(), "tickets=" + freeze.tickets());
    }

    private static String formatEntry(DrawProgress.Entry entry) {
        return formatRecord("Entry", "by=" + entry.by().value(), "number=" + entry.number(), "time=" + entry.time());
    }

    private static String formatDrawnNumber(DrawProgress.Drawn drawn) {
        return formatRecord("Drawn", "number=" + drawn.number(), "time=" + drawn.time());
    }

    private static String formatChange(Allocation.PlaceChange change) {
        return formatRecord(
                "PlaceChange",
                "kind=" + change.kind().name(),
                "place=" + change.place(),
                "afterRound=" + change.afterRound(),
                "time=" + change.time(),
                "reason=" + change.reason());
    }

    private static String formatCancellation(Allocation.Cancellation cancellation) {
        return formatRecord("Cancellation", "time=" + cancellation.time(), "reason=" + cancellation.reason());
    }

    private static String formatApplication(Application application) {
        return formatRecord(
                "Application",
                "number=" + application.number(),
                "allocation=" + application.allocation(),
                "user=" + application.user().value(),
                "ticket=" + formatTicket(application.ticket()),
                "status=" + application.status().name(),
                "award=" + formatAward(application.award()),
                "keptAfter=" + formatList(application.keptAfter(), round -> round),
                "leaving=" + formatOptional(application.leaving(), LevelTwoHashStrings::formatLeaving));
    }

    private static String formatTicket(Ticket ticket) {
        return formatRecord(
                "Ticket",
                "code=" + ticket.code(),
                "weight=" + ticket.weight(),
                "wishes=" + formatList(ticket.wishes(), wish -> wish),
                "anyOther=" + ticket.anyOther());
    }

    private static String formatAward(Application.Award award) {
        return formatRecord(
                "Award",
                "place=" + award.place(),
                "answerBy=" + formatOptional(award.answerBy(), time -> time),
                "loan=" + award.loan(),
                "kept=" + award.kept());
    }

    private static String formatLeaving(Application.Leaving leaving) {
        return formatRecord(
                "Leaving",
                "why=" + leaving.why().name(),
                "afterRound=" + leaving.afterRound(),
                "time=" + leaving.time(),
                "reason=" + leaving.reason());
    }

    private static String formatDays(RuleTerms.Days days) {
        return formatRecord("Days", "first=" + days.first(), "last=" + days.last());
    }

    private static String formatSlot(Slot slot) {
        return formatRecord("Slot", "start=" + slot.start(), "end=" + slot.end());
    }

    private static String formatRecord(String name, String... fields) {
        return name + "[" + String.join(", ", fields) + "]";
    }

    /**
     * Formats the value like {@code Optional.toString()}.
     *
     * @param text converts the value to a string, a number or an instant. Only these types are safe to hash, because
     *     the JDK specifies their {@code toString()} format
     */
    private static <T> String formatOptional(Optional<T> value, Function<T, Object> text) {
        return value.map(present -> "Optional[" + text.apply(present) + "]").orElse("Optional.empty");
    }

    private static <T> String formatList(List<T> values, Function<T, Object> text) {
        return values.stream().map(text).map(String::valueOf).collect(Collectors.joining(", ", "[", "]"));
    }
}
