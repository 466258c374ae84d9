package dlsms.feature.loans;

import dlsms.core.lot.PublicNumber;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.LoanLimits;
import dlsms.core.model.Refusal;
import dlsms.core.model.value.TextRule;
import dlsms.service.Failure;
import dlsms.service.Inputs;
import dlsms.service.LoanPeriods;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates the terms of loans and allocations. Checks that depend on the state are left to the rules. */
final class LoanInputs {

    private static final Pattern WEB_ADDRESS = Pattern.compile("https://[^\\s\\p{Z}/?#@]+([/?#][^\\s\\p{Z}]*)?");

    private LoanInputs() {}

    static void validate(AllocationTerms terms) {
        Inputs.check(
                Inputs.required(TextRule.TITLE, terms.title()),
                TextRule.MESSAGE
                        .problem(terms.note())
                        .map(problem -> Inputs.invalid("note", problem.replace("message", "note"))),
                Inputs.required(TextRule.BRANCH, terms.branch()),
                Inputs.require(!terms.places().isEmpty(), "place_ids", "an allocation needs at least one place"),
                checkLimit("allocationPlacesMax", terms.places().size(), LoanLimits.ALLOCATION_PLACES_MAX),
                LoanPeriods.check(terms.days(), terms.extensionDays()),
                validateApplicants(terms.applicants()),
                validateNumber("number", terms.number(), terms.applyUntil(), "apply_until_time"),
                validateNumber("substitute", terms.substitute(), terms.number().time(), "the first number"),
                Inputs.between("answer_hours", terms.answerHours(), 1, LoanLimits.ANSWER_HOURS_MAX),
                Inputs.require(
                        leavesTimeToAnswer(terms),
                        "last_day",
                        "last_day must leave time to enter the substitute and to answer offers"));
    }

    private static boolean leavesTimeToAnswer(AllocationTerms terms) {
        Instant answerDeadline = terms.substitute()
                .time()
                .plus(LoanLimits.PUBLIC_NUMBER_LEAD_TIME)
                .plus(terms.offerDuration());
        return LocalDate.ofInstant(answerDeadline, ZoneOffset.UTC)
                .isBefore(terms.days().last());
    }

    private static Optional<Failure> validateApplicants(AllocationTerms.Applicants applicants) {
        return checkLimit(
                        "groupsMax",
                        Math.max(
                                applicants.groups().size(), applicants.weights().size()),
                        LoanLimits.GROUPS_MAX)
                .or(() -> Stream.concat(applicants.groups().stream(), applicants.weights().keySet().stream())
                        .flatMap(group -> Inputs.required(TextRule.GROUP, group).stream())
                        .findFirst())
                .or(() -> applicants.weights().values().stream()
                        .flatMap(weight -> Inputs.between("weight", weight, 1, LoanLimits.WEIGHT_MAX).stream())
                        .findFirst());
    }

    private static Optional<Failure> validateNumber(
            String field, PublicNumber number, Instant precedingTime, String precedingName) {
        boolean isCountValid = number.count() == 0
                || number.count() >= PublicNumber.COUNT_MIN && number.count() <= PublicNumber.COUNT_MAX;
        return TextRule.TITLE
                .validateRequired(number.name())
                .map(problem -> Inputs.invalid(field + ".name", problem.replace("title", field + ".name")))
                .or(() -> Inputs.text(TextRule.URL, number.url()))
                .or(() -> Inputs.require(
                        WEB_ADDRESS.matcher(number.url()).matches(),
                        field + ".url",
                        field + ".url must be an address that begins with https://"))
                .or(() -> Inputs.require(
                        isCountValid,
                        field + ".count",
                        field + ".count is 0, or " + PublicNumber.COUNT_MIN + " to " + PublicNumber.COUNT_MAX))
                .or(() -> Inputs.require(
                        !number.time().isBefore(precedingTime.plus(LoanLimits.PUBLIC_NUMBER_LEAD_TIME)),
                        field + ".time",
                        field + ".time must be at least 24 hours after " + precedingName));
    }

    static void validate(List<Integer> preferences, boolean acceptsAnyPlace) {
        Inputs.check(
                checkLimit("wishesMax", preferences.size(), LoanLimits.PREFERENCES_MAX),
                Inputs.require(
                        !preferences.isEmpty() || acceptsAnyPlace,
                        "wishes",
                        "an application needs a wish or any_other"),
                Inputs.require(
                        preferences.stream().distinct().count() == preferences.size(),
                        "wishes",
                        "wishes names a place twice"));
    }

    static Optional<Failure> checkLimit(String name, int value, int max) {
        return value > max ? Optional.of(new Failure.Rejected(Refusal.limitReached(name, max))) : Optional.empty();
    }
}
