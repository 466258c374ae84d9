package dlsms.feature.loans;

import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.Application.Status;
import dlsms.core.model.state.Applications;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Why an applicant has no place after the draw.
 *
 * @param nextRound when free places are passed on at the latest; only for {@link Kind#OFFERS_OPEN}
 */
public record WaitReason(Kind kind, Optional<Instant> nextRound) {

    /** The constant names appear in the API and in the language files. */
    public enum Kind {
        /** Every place that the applicant accepts is offered or lent to somebody else. */
        PLACES_TAKEN,
        /** Staff have removed all those places from the allocation. */
        PLACES_REMOVED,
        /** One of them is free, but places are passed on only once the open offers are answered. */
        OFFERS_OPEN,
        /** The loan period ends before an offer could be answered. */
        TOO_LATE
    }

    static WaitReason of(Allocation allocation, Applications applications, Application waiting, Instant now) {
        if (!allocation.canMakeOffers(now)) {
            return new WaitReason(Kind.TOO_LATE, Optional.empty());
        }
        List<Integer> accepted = waiting.ticket().anyOther()
                ? allocation.terms().places()
                : waiting.ticket().wishes();
        var left = new BitSet();
        accepted.forEach(left::set);
        allocation.removedPlaces().forEach(left::clear);
        if (left.isEmpty()) {
            return new WaitReason(Kind.PLACES_REMOVED, Optional.empty());
        }
        applications
                .withStatus(Status.OFFERED, Status.ACCEPTED)
                .forEach(holder -> left.clear(holder.award().place()));
        if (left.isEmpty()) {
            return new WaitReason(Kind.PLACES_TAKEN, Optional.empty());
        }
        return new WaitReason(
                Kind.OFFERS_OPEN,
                applications
                        .withStatus(Status.OFFERED)
                        .flatMap(offered -> offered.award().answerBy().stream())
                        .min(Instant::compareTo));
    }
}
