package dlsms.core.model;

import dlsms.core.lot.PublicNumber;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.model.value.TypedText;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The announced terms of an allocation. They cannot be changed after the announcement.
 *
 * @param places the numbers of the available places, in ascending order; all belong to the branch
 * @param substitute the fallback number. It decides the draw if staff have not entered the primary {@code number} by
 *     the time the fallback number is published
 * @param answerHours how long applicants have to accept an offer
 * @param extensionDays the maximum number of days by which a loan can be extended. Each loan can be extended only once
 */
public record AllocationTerms(
        String title,
        String note,
        String branch,
        List<Integer> places,
        RuleTerms.Days days,
        Instant applyUntil,
        Applicants applicants,
        PublicNumber number,
        PublicNumber substitute,
        int answerHours,
        int extensionDays) {

    public AllocationTerms {
        places = places.stream().distinct().sorted().toList();
    }

    /**
     * Specifies who may apply, and the weight of their tickets.
     *
     * @param groups the groups that may apply; empty if everybody may
     * @param unconfirmed true if accounts that the university has not confirmed may apply too
     * @param weights the weight for each group; groups that are not listed have weight 1
     */
    public record Applicants(List<String> groups, boolean unconfirmed, SortedMap<String, Integer> weights) {

        public Applicants {
            groups = List.copyOf(groups);
            weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
        }

        /** Returns the refusal if the user may not apply. */
        public Optional<Outcome.Rejected> checkEligibility(User user) {
            if (user.isErased()
                    || MachineAccountIds.isProgram(user.studentId())
                    || MachineAccountIds.isScreen(user.studentId())) {
                return Optional.of(Refusal.NOT_ALLOWED.rejected());
            }
            if (user.details().isBlocked()) {
                return Optional.of(Refusal.BLOCKED.rejected());
            }
            if (!unconfirmed && user.details().identities().isEmpty()) {
                return Optional.of(Refusal.ACCOUNT_NOT_CONFIRMED.rejected());
            }
            return groups.isEmpty()
                            || groups.stream()
                                    .anyMatch(group -> includes(user.details().groups(), group))
                    ? Optional.empty()
                    : Optional.of(Refusal.ALLOCATION_FOR_GROUPS.rejected("groups", String.join(", ", groups)));
        }

        /** Returns the highest weight of the groups. */
        public int weightOf(Groups userGroups) {
            return weights.entrySet().stream()
                    .filter(weight -> includes(userGroups, weight.getKey()))
                    .mapToInt(Map.Entry::getValue)
                    .max()
                    .orElse(1);
        }

        private static boolean includes(Groups userGroups, String group) {
            return userGroups.names().stream().anyMatch(own -> TypedText.areEquivalent(own, group));
        }
    }

    /** Returns a copy that uses the given spelling of the branch name. */
    public AllocationTerms withBranch(String storedName) {
        return new AllocationTerms(
                title,
                note,
                storedName,
                places,
                days,
                applyUntil,
                applicants,
                number,
                substitute,
                answerHours,
                extensionDays);
    }

    public boolean hasPlace(int place) {
        return Collections.binarySearch(places, place) >= 0;
    }

    public Duration offerDuration() {
        return Duration.ofHours(answerHours);
    }

    /**
     * Returns whether the fallback number applies at the given time. Once the fallback number is published, staff can
     * no longer enter the primary public number.
     */
    public boolean usesFallbackNumber(Instant moment) {
        return !moment.isBefore(substitute.time());
    }
}
