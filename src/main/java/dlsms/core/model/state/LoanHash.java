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

/** Hashes the fields of loan places, loans, allocations and applications. */
final class LoanHash {

    private final StableHash hash;

    LoanHash(StableHash hash) {
        this.hash = hash;
    }

    void add(LoanRecord record) {
        hash.add(record.number());
        switch (record) {
            case LoanPlace place -> addPlace(place);
            case Loan loan -> addLoan(loan);
            case Allocation allocation -> addAllocation(allocation);
            case Application application -> addApplication(application);
        }
    }

    private void addPlace(LoanPlace place) {
        hash.add("loan place").add(place.branch()).add(place.area()).add(place.label());
        hash.add(place.kind().name()).add(place.outOfOrder());
        addOptional(place.seat(), seat -> hash.add(seat.value()));
    }

    private void addLoan(Loan loan) {
        hash.add("loan").add(loan.place()).add(loan.user().value());
        hash.add(loan.allocation()).add(loan.expiryNotified());
        Loan.Term term = loan.term();
        addDays(term.days());
        addSlot(term.slot());
        hash.add(term.extensionDays()).add(term.extended());
        addOptional(term.ended(), this::addTime);
        LoanKey key = loan.key();
        hash.add(key.state().name()).add(key.name()).add(key.isCode());
        addTime(key.since());
        addList(key.reminders(), this::addTime);
        loan.lastUse().ifPresent(time -> addTime(time).add("last use"));
    }

    private void addAllocation(Allocation allocation) {
        hash.add("allocation").add(allocation.archived());
        addTerms(allocation.terms());
        addSlot(allocation.period());
        addTime(allocation.announced());
        addDraw(allocation.draw());
        addList(allocation.changes(), change -> {
            hash.add(change.kind().name()).add(change.place()).add(change.afterRound());
            addTime(change.time()).add(change.reason());
        });
        addOptional(
                allocation.cancelled(), cancelled -> addTime(cancelled.time()).add(cancelled.reason()));
    }

    private void addTerms(AllocationTerms terms) {
        hash.add(terms.title()).add(terms.note()).add(terms.branch());
        addList(terms.places(), hash::add);
        addDays(terms.days());
        addTime(terms.applyUntil());
        AllocationTerms.Applicants applicants = terms.applicants();
        addList(applicants.groups(), hash::add);
        hash.add(applicants.unconfirmed());
        addList(applicants.weights().entrySet(), each -> hash.add(each.getKey()).add(each.getValue()));
        number(terms.number());
        number(terms.substitute());
        hash.add(terms.answerHours()).add(terms.extensionDays());
    }

    private void number(PublicNumber number) {
        addTime(number.time()).add(number.name()).add(number.url()).add(number.count());
    }

    private void addDraw(DrawProgress draw) {
        addOptional(
                draw.freeze(),
                freeze -> addTime(freeze.time()).add(freeze.sha256()).add(freeze.tickets()));
        addList(
                draw.entries(),
                entry -> addTime(entry.time()).add(entry.by().value()).add(entry.number()));
        addOptional(draw.drawn(), drawn -> addTime(drawn.time()).add(drawn.number()));
        hash.add(draw.mismatches()).add(draw.rounds());
    }

    private void addApplication(Application application) {
        hash.add("application").add(application.allocation());
        hash.add(application.user().value()).add(application.status().name());
        var ticket = application.ticket();
        hash.add(ticket.code()).add(ticket.weight()).add(ticket.anyOther());
        addList(ticket.wishes(), hash::add);
        Application.Award award = application.award();
        hash.add(award.place()).add(award.loan()).add(award.kept());
        addOptional(award.answerBy(), this::addTime);
        addList(application.keptAfter(), hash::add);
        addOptional(application.leaving(), leaving -> {
            hash.add(leaving.why().name()).add(leaving.afterRound());
            addTime(leaving.time()).add(leaving.reason());
        });
    }

    private void addDays(RuleTerms.Days days) {
        hash.add(days.first().toEpochDay()).add(days.last().toEpochDay());
    }

    private void addSlot(Slot slot) {
        addTime(slot.start());
        addTime(slot.end());
    }

    private StableHash addTime(Instant time) {
        return hash.add(Micros.of(time));
    }

    private <T> void addOptional(Optional<T> value, Consumer<T> add) {
        hash.add(value.isPresent());
        value.ifPresent(add);
    }

    private <T> void addList(Collection<T> values, Consumer<T> add) {
        hash.add(values.size());
        values.forEach(add);
    }
}
