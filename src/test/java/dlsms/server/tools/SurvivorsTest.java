package dlsms.server.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.storage.StoppedNodeSummary;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.server.exit.FatalCondition;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that all survivors derive the same new cluster from a list of survivors, and refuse invalid lists. */
class SurvivorsTest {

    private static final Membership FIVE = new Membership(IntStream.rangeClosed(1, 5)
            .mapToObj(i -> new Member(new NodeId("n" + i), "host" + i + ":9190", Member.Role.VOTER, i))
            .toList());

    private static StoppedNodeSummary standing(String node, long term, long index) {
        return new StoppedNodeSummary(node, Optional.of("c1"), List.of(), new LogPosition(term, index), FIVE);
    }

    private static Optional<String> objection(String survivors) {
        return Survivors.parse(survivors).findProblem(standing("n1", 7, 1234));
    }

    @Test
    void newestLogIsChosenByTermAndThenByLength() {
        assertThat(Survivors.parse("n1=7.1234,n2=8.1230").mostUpToDateNode()).isEqualTo(new NodeId("n2"));
        assertThat(Survivors.parse("n1=7.1234,n2=7.1230").mostUpToDateNode()).isEqualTo(new NodeId("n1"));
        assertThat(Survivors.parse("n4=7.1234,n2=7.1234").mostUpToDateNode())
                .as("of equal ones the first by name, wherever it stands")
                .isEqualTo(new NodeId("n2"));
    }

    @Test
    void newClusterDependsOnTheSurvivorsButNotOnTheirOrder() {
        String cluster = Survivors.parse("n1=7.1234,n2=7.1230").newClusterId("c1");
        assertThat(Survivors.parse(" n2=7.1230, n1=7.1234").newClusterId("c1")).isEqualTo(cluster);
        assertThat(Survivors.parse("n1=7.1234").newClusterId("c1")).isNotEqualTo(cluster);
        assertThat(Survivors.parse("n1=7.1234,n2=7.1230").newClusterId("c2")).isNotEqualTo(cluster);
    }

    @Test
    void onlyTheSurvivorWithTheNewestLogStartsAsAVoter() {
        Membership after = Survivors.parse("n1=7.1234,n2=7.1230").newMembership(FIVE);
        assertThat(after.voters()).containsExactly(new NodeId("n1"));
        assertThat(after.member(new NodeId("n2")))
                .contains(new Member(new NodeId("n2"), "host2:9190", Member.Role.RETURNING, 2));
        assertThat(after.members()).hasSize(2);
        assertThat(Survivors.parse("n1=7.1234,n2=7.1230").excludedMembers(FIVE))
                .containsExactly(new NodeId("n3"), new NodeId("n4"), new NodeId("n5"));
    }

    @Test
    void inconsistentSurvivorListIsRefused() {
        assertThat(objection("n1=7.1234,n2=7.1230")).isEmpty();
        assertThat(objection("n2=7.1230"))
                .hasValueSatisfying(why -> assertThat(why).contains("lacks n1"));
        assertThat(objection("n1=7.1233,n2=7.1230"))
                .hasValueSatisfying(why -> assertThat(why).contains("ends at 7.1234, not at 7.1233"));
        assertThat(objection("n1=7.1234,n9=7.1230"))
                .hasValueSatisfying(why -> assertThat(why).contains("[n9] are no members"));
        assertThat(objection("n1=7.1234,n2=7.1230,n3=7.1"))
                .hasValueSatisfying(why -> assertThat(why).contains("3 of 5 voters are a majority"));
    }

    @Test
    void malformedSurvivorListIsRefused() {
        for (String text : List.of("", "n1", "n1=7", "n1=7.1234,", "n1=7.x", "n1=7.1234;n2=7.1", "n1=7.1,n1=7.1")) {
            assertThatThrownBy(() -> Survivors.parse(text))
                    .as(text)
                    .isInstanceOf(FatalCondition.class)
                    .hasMessageContaining("--survivors");
        }
    }
}
