package dlsms.integration.projection;

import static dlsms.integration.projection.RecordColumn.flag;
import static dlsms.integration.projection.RecordColumn.number;
import static dlsms.integration.projection.RecordColumn.optionalTime;
import static dlsms.integration.projection.RecordColumn.text;
import static dlsms.integration.projection.RecordColumn.time;

import dlsms.core.lot.Ticket;
import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Defines the columns of the loan and allocation tables. */
final class LoanColumns {

    static final List<RecordColumn<LoanPlace>> LOAN_PLACE = List.of(
            text("branch", LoanPlace::branch),
            text("area", LoanPlace::area),
            text("label", LoanPlace::label),
            text("kind", place -> place.kind().name()),
            new RecordColumn<>("seat_id", place -> place.seat().map(SeatId::value)),
            flag("out_of_order", LoanPlace::outOfOrder));

    /**
     * The columns of an allocation. Several staff members each enter the draw's public number. The table stores how
     * many have done so but not the values, so that nobody can copy a colleague's value.
     */
    static final List<RecordColumn<Allocation>> ALLOCATION = List.of(
            text("title", each -> each.terms().title()),
            text("branch", each -> each.terms().branch()),
            number("places", each -> each.terms().places().size()),
            text("first_day", each -> each.terms().days().first().toString()),
            text("last_day", each -> each.terms().days().last().toString()),
            time("apply_until_at", each -> each.terms().applyUntil()),
            optionalTime("frozen_at", each -> each.draw().freeze().map(DrawProgress.Freeze::time)),
            new RecordColumn<>("list_sha256", each -> each.draw().freeze().map(DrawProgress.Freeze::sha256)),
            number("entries", each -> each.draw().entries().size()),
            optionalTime("drawn_at", each -> each.draw().drawn().map(DrawProgress.Drawn::time)),
            new RecordColumn<>("public_number", each -> each.draw().drawn().map(DrawProgress.Drawn::number)),
            number("rounds", each -> each.draw().rounds()),
            new RecordColumn<>("last_change", LoanColumns::formatLastChange),
            optionalTime("cancelled_at", each -> each.cancelled().map(Allocation.Cancellation::time)),
            flag("archived", Allocation::archived));

    static final List<RecordColumn<Loan>> LOAN = List.of(
            new RecordColumn<>("user_id", loan -> loan.owner().map(UserId::value)),
            number("place_id", Loan::place),
            new RecordColumn<>("allocation_id", loan -> nonZero(loan.allocation())),
            text("first_day", loan -> loan.term().days().first().toString()),
            text("last_day", loan -> loan.term().days().last().toString()),
            optionalTime("ended_at", loan -> loan.term().ended()),
            flag("extended", loan -> loan.term().extended()),
            text("key_state", loan -> loan.key().state().name()),
            text("key_name", loan -> loan.key().name()),
            flag("is_code", loan -> loan.key().isCode()),
            optionalTime("reminded_at", loan -> loan.key().reminders().stream().max(Instant::compareTo)),
            optionalTime("last_used_at", Loan::lastUse).auditedOnlyIfSet());

    static final List<RecordColumn<Application>> APPLICATION = List.of(
            new RecordColumn<>("user_id", each -> each.owner().map(UserId::value)),
            number("allocation_id", Application::allocation),
            new RecordColumn<>("ticket", each -> ticketIfDrawn(each).map(Ticket::code)),
            new RecordColumn<>("wishes", each -> ticketIfDrawn(each).map(LoanColumns::formatPreferences)),
            new RecordColumn<>("weight", each -> ticketIfDrawn(each).map(Ticket::weight)),
            text("status", each -> each.status().name()),
            new RecordColumn<>("place_id", each -> nonZero(each.award().place())),
            optionalTime("answer_by_at", each -> each.award().answerBy()),
            flag("kept", each -> each.award().kept()),
            new RecordColumn<>(
                    "left_because",
                    each -> each.leaving().map(leaving -> leaving.why().name())));

    private LoanColumns() {}

    private static Optional<Integer> nonZero(int number) {
        return Optional.of(number).filter(known -> known != 0);
    }

    private static Optional<String> formatLastChange(Allocation allocation) {
        return allocation.changes().reversed().stream().findFirst().map(change -> change.kind() + " " + change.place());
    }

    /**
     * Returns the application's ticket, or empty before the draw. The ticket appears in the audit log, which staff can
     * read. They must not learn who owns a ticket while they could still cancel the draw.
     */
    private static Optional<Ticket> ticketIfDrawn(Application application) {
        boolean isDrawn = application.status() != Application.Status.APPLIED
                && application.status() != Application.Status.LISTED
                && application.leaving().filter(left -> left.afterRound() == 0).isEmpty();
        return isDrawn ? Optional.of(application.ticket()) : Optional.empty();
    }

    private static String formatPreferences(Ticket ticket) {
        return Stream.concat(
                        ticket.wishes().stream().map(String::valueOf),
                        ticket.anyOther() ? Stream.of("any") : Stream.empty())
                .collect(Collectors.joining(" "));
    }
}
