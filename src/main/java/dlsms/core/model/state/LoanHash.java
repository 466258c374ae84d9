package dlsms.core.model.state;

import dlsms.core.lot.PublicNumber;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;

/** Hashes the fields of loan places, loans, allocations and applications, from level 3 on. */
final class LoanHash {

    private final StableHash hash;

    LoanHash(StableHash hash) {
        this.hash = hash;
    }

    void add(LoanRecord record) {
        hash.add(record.number());
        switch (record) {
            case LoanPlace place -> place(place);
            case Loan loan -> loan(loan);
            case Allocation allocation -> allocation(allocation);
            case Application application -> application(application);
        }
    }

    private void place(LoanPlace place) {
        hash.add("loan place").add(place.branch()).add(place.area()).add(place.label());
        hash.add(place.kind().name()).add(place.outOfOrder());
        optional(place.seat(), seat -> hash.add(seat.value()));
    }

    private void loan(Loan loan) {
        hash.add("loan").add(loan.place()).add(loan.user().value());
        hash.add(loan.allocation()).add(loan.expiryNotified());
        Loan.Term term = loan.term();
        days(term.days());
        slot(term.slot());
        hash.add(term.extensionDays()).add(term.extended());
        optional(term.ended(), this::time);
        LoanKey key = loan.key();
        hash.add(key.state().name()).add(key.name()).add(key.isCode());
        time(key.since());
        list(key.reminders(), this::time);
    }

    private void allocation(Allocation allocation) {
        hash.add("allocation").add(allocation.archived());
        terms(allocation.terms());
        slot(allocation.period());
        time(allocation.announced());
        draw(allocation.draw());
        list(allocation.changes(), change -> {
            hash.add(change.kind().name()).add(change.place()).add(change.afterRound());
            time(change.time()).add(change.reason());
        });
        optional(allocation.cancelled(), cancelled -> time(cancelled.time()).add(cancelled.reason()));
    }

    private void terms(AllocationTerms terms) {
        hash.add(terms.title()).add(terms.note()).add(terms.branch());
        list(terms.places(), hash::add);
        days(terms.days());
        time(terms.applyUntil());
        AllocationTerms.Applicants applicants = terms.applicants();
        list(applicants.groups(), hash::add);
        hash.add(applicants.unconfirmed());
        list(applicants.weights().entrySet(), each -> hash.add(each.getKey()).add(each.getValue()));
        number(terms.number());
        number(terms.substitute());
        hash.add(terms.answerHours()).add(terms.extensionDays());
    }

    private void number(PublicNumber number) {
        time(number.time()).add(number.name()).add(number.url()).add(number.count());
    }

    private void draw(DrawProgress draw) {
        optional(
                draw.freeze(),
                freeze -> time(freeze.time()).add(freeze.sha256()).add(freeze.tickets()));
        list(draw.entries(), entry -> time(entry.time()).add(entry.by().value()).add(entry.number()));
        optional(draw.drawn(), drawn -> time(drawn.time()).add(drawn.number()));
        hash.add(draw.mismatches()).add(draw.rounds());
    }

    private void application(Application application) {
        hash.add("application").add(application.allocation());
        hash.add(application.user().value()).add(application.status().name());
        var ticket = application.ticket();
        hash.add(ticket.code()).add(ticket.weight()).add(ticket.anyOther());
        list(ticket.wishes(), hash::add);
        Application.Award award = application.award();
        hash.add(award.place()).add(award.loan()).add(award.kept());
        optional(award.answerBy(), this::time);
        list(application.keptAfter(), hash::add);
        optional(application.leaving(), leaving -> {
            hash.add(leaving.why().name()).add(leaving.afterRound());
            time(leaving.time()).add(leaving.reason());
        });
    }

    private void days(RuleTerms.Days days) {
        hash.add(days.first().toEpochDay()).add(days.last().toEpochDay());
    }

    private void slot(Slot slot) {
        time(slot.start());
        time(slot.end());
    }

    private StableHash time(Instant time) {
        return hash.add(Micros.of(time));
    }

    private <T> void optional(Optional<T> value, Consumer<T> add) {
        hash.add(value.isPresent());
        value.ifPresent(add);
    }

    private <T> void list(Collection<T> values, Consumer<T> add) {
        hash.add(values.size());
        values.forEach(add);
    }
}
