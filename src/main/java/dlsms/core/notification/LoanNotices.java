package dlsms.core.notification;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Application;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.LoanUpdate.Step;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.UserId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Derives loan and application notices from a log entry. One entry can change an application and its loan several
 * times; the owner gets a single notice with the final result.
 */
final class LoanNotices {

    /**
     * The steps whose notices include the reason that staff gave. Other notices omit the reason, because it may be
     * about another user. For example, an applicant who gets a vacated place must not learn why the previous holder
     * left.
     */
    private static final Set<Step> STEPS_WITH_REASON = EnumSet.of(
            Step.PLACE_LOST,
            Step.PLACE_REPLACED,
            Step.TICKET_REMOVED,
            Step.LOAN_MADE,
            Step.LOAN_EXTENDED,
            Step.LOAN_ENDED,
            Step.KEY_LOST);

    private final OutboxEntry entry;
    private final SortedMap<Integer, RecordChanges<Application>> applications = new TreeMap<>();
    private final SortedMap<Integer, RecordChanges<Loan>> loans = new TreeMap<>();
    private final SortedMap<UserId, List<RecordChanges<Loan>>> loansByHolder = new TreeMap<>();
    private final SortedMap<Integer, PersonalNotice> notices = new TreeMap<>();

    private LoanNotices(OutboxEntry entry) {
        this.entry = entry;
    }

    /**
     * Summarizes how one log entry changed one record.
     *
     * @param first the record before the entry, or as it was added
     * @param eventIndex the position of the last change among the entry's events
     */
    private record RecordChanges<R>(R first, R last, List<Cause> causes, int eventIndex) {

        static <R> RecordChanges<R> of(Class<R> type, LibraryEvent.Changed changed, int event) {
            return new RecordChanges<>(
                    type.cast(changed.before().orElse(changed.record())),
                    type.cast(changed.record()),
                    List.of(changed.cause()),
                    event);
        }

        RecordChanges<R> merge(RecordChanges<R> next) {
            return new RecordChanges<>(
                    first,
                    next.last,
                    Stream.concat(causes.stream(), next.causes.stream()).toList(),
                    next.eventIndex);
        }

        boolean has(Cause cause) {
            return causes.contains(cause);
        }
    }

    /** Returns the entry's notices, keyed by the position of their event, from 0. */
    static SortedMap<Integer, PersonalNotice> of(OutboxEntry entry) {
        var collector = new LoanNotices(entry);
        for (int event = 0; event < entry.events().size(); event++) {
            if (entry.events().get(event) instanceof LibraryEvent.Changed changed) {
                collector.collect(changed, event);
            }
        }
        collector.applications.values().forEach(collector::notifyApplicant);
        collector.loans.values().forEach(collector::addToHolder);
        collector.loans.values().forEach(collector::notifyHolder);
        return collector.notices;
    }

    private void collect(LibraryEvent.Changed changed, int event) {
        if (changed.record() instanceof Application application) {
            applications.merge(
                    application.number(), RecordChanges.of(Application.class, changed, event), RecordChanges::merge);
        } else if (changed.record() instanceof Loan loan) {
            loans.merge(loan.number(), RecordChanges.of(Loan.class, changed, event), RecordChanges::merge);
        }
    }

    /** Creates the applicant's notice. It also covers the application's loan, which gets no notice of its own. */
    private void notifyApplicant(RecordChanges<Application> changes) {
        Application.Award before = changes.first().award();
        Application after = changes.last();
        applicationStep(changes).ifPresent(step -> {
            Optional<Loan> loan = Optional.ofNullable(
                            loans.remove(Math.max(before.loan(), after.award().loan())))
                    .map(RecordChanges::last);
            int place = after.hasPlace() ? after.award().place() : before.place();
            addNotice(changes.eventIndex(), new LoanUpdate(step, Optional.of(after), loan, place));
        });
    }

    private static Optional<Step> applicationStep(RecordChanges<Application> changes) {
        return switch (changes.causes().getLast()) {
            case APPLIED,
                    WISHES_CHANGED,
                    APPLICATION_WITHDRAWN,
                    APPLICATION_LISTED,
                    APPLICATION_WAITS,
                    PLACE_ACCEPTED,
                    PLACE_IMPROVED,
                    PLACE_LOST ->
                Optional.of(Step.valueOf(changes.causes().getLast().name()));
            case PLACE_OFFERED -> Optional.of(changes.has(Cause.PLACE_LOST) ? Step.PLACE_REPLACED : Step.PLACE_OFFERED);
            case PLACE_KEPT -> changes.has(Cause.PLACE_ACCEPTED) ? Optional.of(Step.PLACE_ACCEPTED) : Optional.empty();
            case APPLICATION_LEFT ->
                stepForEndedApplication(
                        changes.first(), changes.last().leaving().orElseThrow());
            default -> Optional.empty();
        };
    }

    private static Optional<Step> stepForEndedApplication(Application before, Application.Leaving leaving) {
        return switch (leaving.why()) {
            case DECLINED -> Optional.of(leaving.afterRound() == 0 ? Step.APPLICATION_WITHDRAWN : Step.LINE_LEFT);
            case LAPSED -> Optional.of(Step.OFFER_LAPSED);
            case GAVE_BACK, GAVE_BACK_AT_DESK -> Optional.of(Step.LOAN_GIVEN_BACK);
            case REMOVED -> Optional.of(before.award().loan() == 0 ? Step.TICKET_REMOVED : Step.LOAN_ENDED);
            case CANCELLED -> Optional.of(Step.ALLOCATION_CANCELLED);
            case ERASED -> Optional.empty();
        };
    }

    private void addToHolder(RecordChanges<Loan> changes) {
        loansByHolder
                .computeIfAbsent(changes.last().user(), _ -> new ArrayList<>())
                .add(changes);
    }

    private void notifyHolder(RecordChanges<Loan> changes) {
        Loan last = changes.last();
        Loan loan = changes.has(Cause.LOAN_WITHDRAWN) ? last.with(last.term().endedAt(entry.stamp())) : last;
        loanStep(changes)
                .ifPresent(step -> addNotice(
                        changes.eventIndex(), new LoanUpdate(step, Optional.empty(), Optional.of(loan), loan.place())));
    }

    private Optional<Step> loanStep(RecordChanges<Loan> changes) {
        Loan loan = changes.last();
        Cause cause = changes.causes().getLast();
        return switch (cause) {
            case LOAN_MADE, LOAN_EXTENDED -> Optional.of(Step.valueOf(cause.name()));
            case LOAN_ENDED -> Optional.of(wasEndedVoluntarily(changes) ? Step.LOAN_GIVEN_BACK : Step.LOAN_ENDED);
            case LOAN_WITHDRAWN -> isLost(loan) ? Optional.of(Step.LOAN_ENDED) : Optional.empty();
            case LOAN_IMPORTED -> stepForImport(changes);
            case LOAN_ENDS_SOON -> loan.isOver(entry.stamp()) ? Optional.empty() : Optional.of(Step.LOAN_ENDS_SOON);
            case KEY_GIVEN -> Optional.of(loan.key().isCode() ? Step.CODE_GIVEN : Step.KEY_GIVEN);
            // For a lock with a code, these causes only mean that staff changed the code, so the holder gets no notice.
            case KEY_RETURNED, KEY_LOST ->
                loan.key().isCode() ? Optional.empty() : Optional.of(Step.valueOf(cause.name()));
            case KEY_REMINDED -> Optional.of(Step.KEY_OVERDUE);
            default -> Optional.empty();
        };
    }

    /** Notifies the holder only if the loan loses days. */
    private Optional<Step> stepForImport(RecordChanges<Loan> changes) {
        Loan before = changes.first();
        Loan after = changes.last();
        if (!isLost(before)) {
            return Optional.empty();
        }
        if (after.isOver(entry.stamp())) {
            return Optional.of(Step.LOAN_ENDED);
        }
        return Optional.of(
                after.term().startsAfter(before.term(), entry.stamp()) ? Step.LOAN_MADE : Step.LOAN_ENDS_SOON);
    }

    /** Returns whether the loan had days left, and no loan that this entry imports gives them all to its holder. */
    private boolean isLost(Loan old) {
        return !old.isOver(entry.stamp())
                && loansByHolder.get(old.user()).stream()
                        .filter(changes -> !changes.has(Cause.LOAN_WITHDRAWN))
                        .map(RecordChanges::last)
                        .noneMatch(loan ->
                                loan.place() == old.place() && !loan.term().lacksDaysOf(old.term(), entry.stamp()));
    }

    /**
     * Returns whether the holder ended the loan voluntarily. A loan that staff end without a reason counts as
     * voluntary, because a forced end requires a reason.
     */
    private boolean wasEndedVoluntarily(RecordChanges<Loan> ended) {
        return entry.actor().user().equals(ended.last().user())
                || entry.actor().reason().isBlank()
                || ended.has(Cause.KEY_RETURNED);
    }

    private void addNotice(int event, LoanUpdate update) {
        if (!update.user().equals(LoanRecord.ANONYMOUS_USER)) {
            var id = new NoticeId(entry.position().index(), event + 1);
            String reason =
                    STEPS_WITH_REASON.contains(update.step()) ? entry.actor().reason() : "";
            notices.put(event, PersonalNotice.of(id, entry.stamp(), update, reason));
        }
    }
}
