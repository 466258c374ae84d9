package dlsms.core.rules.loans;

import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.rules.context.AnswerTime;
import dlsms.core.rules.context.RuleContext;
import java.time.Instant;
import java.util.Optional;

/** Decides how long an applicant has to accept a place. */
public final class PlaceOfferDeadlines {

    private PlaceOfferDeadlines() {}

    /** Returns the deadline for an applicant who learns of the offer now. */
    static Instant fromNow(RuleContext context, AllocationTerms terms) {
        return AnswerTime.of(context, LoanRules.calendar(context, terms.branch()), context.now(), terms.offerDuration())
                .fairEnd();
    }

    /** Returns the application with the full time to answer its offer from now on. */
    public static Application restart(RuleContext context, Application offered) {
        AllocationTerms terms = context.state()
                .loans()
                .allocation(offered.allocation())
                .orElseThrow()
                .terms();
        Application.Award award = offered.award();
        return offered.with(
                offered.status(),
                new Application.Award(award.place(), Optional.of(fromNow(context, terms)), award.loan(), award.kept()));
    }
}
