package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.DOCTORAL_DESK;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AllocationTerms;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Groups;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.state.RuleBook;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests which rules apply to a user who is in several groups. */
class SeveralGroupsTest {

    private static final Scope SILENT = new Scope("Main", "Silent");

    private final Campus campus = new Campus();
    private final RuleBook book = campus.library.state.rules();
    private final Student ann = campus.ann;

    private BookingRules annsRules() {
        return book.at(book.scopeFor(SILENT, ann.id()), campus.library.now());
    }

    @Test
    void anyGroupAdmitsAUser() {
        campus.sets("{branch: Main, area: Doctoral, groups_only: doctoral}");
        campus.sets("{branch: Main, area: Silent, groups_only: access}");
        ann.joins("law", "Doctoral", "access");
        campus.ben.joins("doctoral");

        accepted(ann.reserves(DOCTORAL_DESK, campus.from("10:00", "11:00")));
        accepted(ann.reserves(DESK, campus.from("12:00", "13:00")));
        refused(Refusal.ONLY_FOR_GROUPS, campus.ben.reserves(DESK, campus.from("14:00", "15:00")));
    }

    @Test
    void anyGroupExcludesAUser() {
        campus.sets("{groups_only: doctoral, groups_excluded: guest}");
        ann.joins("doctoral", "guest");

        refused(Refusal.NOT_FOR_GROUP, ann.reserves(DESK, campus.from("10:00", "11:00")));
    }

    @Test
    void firstGroupThatHasAValueDecidesEachRule() {
        campus.sets("""
                [{minutes_max: 60, minutes_min: 10, away_minutes: 5}, {group: doctoral, minutes_max: 480},
                 {group: access, branch: Main, area: Silent, minutes_max: 120, away_minutes: 45}]""");

        ann.joins("law", "doctoral", "access");
        assertThat(annsRules().values())
                .containsEntry(BookingRule.MINUTES_MAX, 480)
                .containsEntry(BookingRule.AWAY_MINUTES, 45)
                .containsEntry(BookingRule.MINUTES_MIN, 10);

        ann.joins("law", "access", "doctoral");
        refused(Refusal.LONGER_THAN_ALLOWED, ann.reserves(DESK, campus.from("10:00", "13:00")));
    }

    @Test
    void groupCountsAsSoonAsARuleNamesIt() {
        campus.sets("{minutes_max: 60}");
        ann.joins("law", "access");
        assertThat(book.scopeFor(SILENT, ann.id())).isEqualTo(SILENT.of("law"));

        campus.sets("{group: access, minutes_max: 120}");
        assertThat(annsRules().get(BookingRule.MINUTES_MAX)).isEqualTo(120);
    }

    @Test
    void allocationAdmitsAnyGroupAndGivesTheHighestWeight() {
        var applicants =
                new AllocationTerms.Applicants(List.of("Access"), true, new TreeMap<>(Map.of("Law", 2, "Access", 5)));
        ann.joins("law", "access");
        User user = campus.library.state.user(ann.id()).orElseThrow();

        assertThat(applicants.checkEligibility(user)).isEmpty();
        assertThat(applicants.weightOf(user.details().groups())).isEqualTo(5);
        assertThat(applicants.weightOf(Groups.of("guest"))).isEqualTo(1);
    }
}
