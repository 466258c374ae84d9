package dlsms.feature.messages;

import static dlsms.feature.messages.SampleMessages.NOW;

import dlsms.core.lot.PublicNumber;
import dlsms.core.lot.Ticket;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.LoanUpdate.Step;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.engine.hash.Sha256;
import dlsms.feature.loans.ApplicationView;
import dlsms.feature.loans.WaitReason;
import dlsms.feature.messages.text.LoanMessageData;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageLinks;
import dlsms.integration.auth.ActionLinks;
import dlsms.integration.language.Translations;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Sample letters about locker L17 and its allocation. */
public final class SampleLoanMessages {

    private static final UserId USER = new UserId(7);
    private static final LoanPlace PLACE =
            new LoanPlace(17, "Main", "Basement", "L17", LoanPlace.Kind.LOCKER, Optional.empty(), false);
    private static final RuleTerms.Days DAYS = new RuleTerms.Days(LocalDate.of(2027, 1, 11), LocalDate.of(2027, 4, 30));
    private static final Slot PERIOD = new Slot(inDays(34), inDays(144));

    private SampleLoanMessages() {}

    private static Instant inDays(int days) {
        return NOW.plus(Duration.ofDays(days));
    }

    public static PersonalNotice notice(Step step, int number) {
        var application = new Application(
                1,
                1,
                USER,
                new Ticket("3F9A-12BC-77D0", 2, List.of(17), true),
                Application.Status.OFFERED,
                new Application.Award(17, Optional.of(inDays(3)), 0, false),
                List.of(),
                Optional.empty());
        var loan =
                new Loan(1, 17, USER, 1, new Loan.Term(DAYS, PERIOD, 30, false, Optional.empty()), LoanKey.NONE, false);
        var news = new LoanUpdate(step, Optional.of(application), Optional.of(loan), 17);
        return PersonalNotice.of(new NoticeId(number, 1), NOW, news, "");
    }

    public static MessageContent of(Step step, String language) {
        var facts = new LoanMessageData(
                new Scope("Main", ""),
                "Main library",
                PLACE.area(),
                Optional.of(PLACE),
                Optional.of(allocation()),
                List.of(PLACE),
                Optional.of(new ApplicationView.Rank(412, 0)),
                Optional.of(new WaitReason(WaitReason.Kind.PLACES_TAKEN, Optional.empty())),
                false);
        PersonalNotice notice = notice(step, 1);
        User reader = SampleMessages.reader(language);
        var links = new MessageLinks(
                URI.create(SampleMessages.LIBRARY.siteUrl()),
                new ActionLinks(() -> new byte[32]),
                Translations::bundled);
        return new MessageContent(
                "1-1-mail",
                notice,
                reader,
                Optional.empty(),
                SampleMessages.LIBRARY,
                links.create(reader, notice, facts.scope(), ActionLinks.linksFor(notice)),
                Optional.of(facts));
    }

    private static Allocation allocation() {
        var terms = new AllocationTerms(
                "Lockers 2027",
                "",
                "Main",
                List.of(17),
                DAYS,
                NOW,
                new AllocationTerms.Applicants(List.of(), false, new TreeMap<>()),
                new PublicNumber("drand round 5700000", "https://beacon.example.org/5700000", inDays(1), 0),
                new PublicNumber("Lotto 6 aus 49", "https://lotto.example.org/", inDays(4), 6),
                72,
                30);
        var frozen = DrawProgress.NONE.withFreeze(new DrawProgress.Freeze(NOW, Sha256.hex("list"), 5_200));
        return new Allocation(1, terms, PERIOD, inDays(-14), frozen, List.of(), Optional.empty(), false);
    }
}
