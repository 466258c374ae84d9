package dlsms.feature.loans;

import dlsms.core.lot.PublicNumber;
import dlsms.core.model.AllocationTerms.Applicants;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.value.TypedText;
import dlsms.service.Inputs;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.AllocationTerms;
import dlsms.wire.v1.NumberSource;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts the terms of an allocation to and from their API message. */
final class AllocationTermsProtos {

    private static final int ANSWER_HOURS_DEFAULT = 72;

    private AllocationTermsProtos() {}

    static AllocationTerms of(dlsms.core.model.AllocationTerms terms) {
        var message = AllocationTerms.newBuilder()
                .setTitle(terms.title())
                .setNote(terms.note())
                .setBranch(terms.branch())
                .setFirstDay(terms.days().first().toString())
                .setLastDay(terms.days().last().toString())
                .setApplyUntilTime(Convert.timestamp(terms.applyUntil()))
                .addAllGroups(terms.applicants().groups())
                .setUnconfirmedAccounts(terms.applicants().unconfirmed())
                .setNumber(of(terms.number()))
                .setSubstitute(of(terms.substitute()))
                .setAnswerHours(terms.answerHours())
                .setExtensionDays(terms.extensionDays());
        terms.applicants()
                .weights()
                .forEach((group, weight) ->
                        message.addWeightsBuilder().setGroup(group).setWeight(weight));
        return message.build();
    }

    private static NumberSource of(PublicNumber number) {
        return NumberSource.newBuilder()
                .setName(number.name())
                .setUrl(number.url())
                .setTime(Convert.timestamp(number.time()))
                .setCount(number.count())
                .build();
    }

    static dlsms.core.model.AllocationTerms read(AllocationTerms message, List<Integer> places) {
        RuleTerms.Days days = LoanProtos.parseDays(message.getFirstDay(), message.getLastDay());
        Applicants applicants = readApplicants(message);
        return new dlsms.core.model.AllocationTerms(
                message.getTitle().strip(),
                message.getNote().replace("\r\n", "\n").strip(),
                message.getBranch(),
                places,
                days,
                Convert.instant("apply_until_time", message.getApplyUntilTime()),
                applicants,
                read("number", message.getNumber()),
                read("substitute", message.getSubstitute()),
                message.getAnswerHours() == 0 ? ANSWER_HOURS_DEFAULT : message.getAnswerHours(),
                message.getExtensionDays());
    }

    private static Applicants readApplicants(AllocationTerms message) {
        var weights = new TreeMap<String, Integer>();
        var seenGroups = new TreeSet<String>();
        for (AllocationTerms.Weight weight : message.getWeightsList()) {
            if (!seenGroups.add(TypedText.comparisonKey(weight.getGroup()))) {
                throw Inputs.badValue("weights", "weights names a group twice");
            }
            weights.put(TypedText.clean(weight.getGroup()), weight.getWeight());
        }
        List<String> groups = message.getGroupsList().stream()
                .map(TypedText::clean)
                .distinct()
                .toList();
        return new Applicants(groups, message.getUnconfirmedAccounts(), weights);
    }

    private static PublicNumber read(String field, NumberSource source) {
        Instant time = Convert.instant(field + ".time", source.getTime());
        return new PublicNumber(source.getName().strip(), source.getUrl().strip(), time, source.getCount());
    }
}
