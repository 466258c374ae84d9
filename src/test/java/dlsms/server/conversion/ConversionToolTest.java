package dlsms.server.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.value.Level;
import dlsms.core.storage.RocksLogStore;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.server.tools.DataTools;
import dlsms.server.tools.RecoveryTool;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tier.All
class ConversionToolTest {

    private static final String POSITIONS = "n1=4.3,n2=4.5+2,n3=4.4+3";

    private final List<String> result = new ArrayList<>();
    private PreparedFolders cluster;
    private Path folder;

    @BeforeEach
    void prepare(@TempDir Path root) {
        cluster = new PreparedFolders(root, "n1", "n2", "n3");
        folder = cluster.write("n2", Level.TWO, 5, 7);
    }

    private String convert(String positions) {
        return new ConversionTool(folder).convert(positions, result::addAll);
    }

    @Test
    void firstLineIsThePositionAndNothingChanges() {
        StoppedFolder before = StoppedFolder.read(folder);

        assertThat(new ConversionTool(folder).describe().getFirst()).isEqualTo("n2=4.5+2");
        assertThat(StoppedFolder.read(folder)).isEqualTo(before);
    }

    @Test
    void unappliedCommandsAreDecidedAndEachRefusalIsListed() {
        assertThat(convert(POSITIONS)).startsWith("converted: start n2");

        assertThat(cluster.reservationCount("n2")).isEqualTo(3);
        assertThat(result).contains("commands that no node had applied: 2, of which this release refuses 1");
        assertThat(result)
                .filteredOn(line -> line.startsWith("refused: "))
                .singleElement()
                .asString()
                .contains("seat 1", "user 1", "Time slot conflict");
    }

    @Test
    void conversionKeepsAllVotersButIgnoresTheirOldDisks() {
        Membership before = StoppedFolder.read(folder).members();

        convert(POSITIONS);

        Membership after = StoppedFolder.read(folder).members();
        assertThat(after.voters()).isEqualTo(before.voters());
        assertThat(before.members())
                .filteredOn(member -> after.isVoterOnDisk(member.id(), member.disk()))
                .extracting(Member::id)
                .containsExactly(new NodeId("n2"));
    }

    @Test
    void convertedNodeHasNoCommandInItsLog() {
        convert("n1=9.3+1,n2=4.5+2,n3=4.4+3");

        StoppedFolder converted = StoppedFolder.read(folder);
        assertThat(converted.level()).isEqualTo(Level.OLDEST);
        assertThat(converted.position()).hasToString("n2=10.9");
        try (var database = cluster.open("n2")) {
            assertThat(new RocksLogStore(database).read(new LogReadRequest(1, Integer.MAX_VALUE)))
                    .isEmpty();
        }
        assertThat(DataTools.verify(folder).isValid()).isTrue();
        assertThat(result).contains("dropped: the entries that only the logs of [n1] have");
    }

    @Test
    void secondRunChangesNothing() {
        convert(POSITIONS);
        StoppedFolder converted = StoppedFolder.read(folder);

        assertThat(convert(POSITIONS)).contains("converted already");
        assertThat(new ConversionTool(folder).describe().getFirst()).contains("converted already");
        assertThat(StoppedFolder.read(folder)).isEqualTo(converted);
    }

    @ParameterizedTest
    @EnumSource
    void killedConversionLosesNothingAndCanBeRunAgain(FolderConversion.Step lastStep) {
        StoppedFolder before = StoppedFolder.read(folder);

        KilledConversion.run(folder, POSITIONS, lastStep);

        assertThat(DataTools.verify(folder).isValid()).isTrue();
        if (lastStep != FolderConversion.Step.SWITCHED) {
            assertThat(StoppedFolder.read(folder)).isEqualTo(before);
        }
        assertThat(convert(POSITIONS)).contains("converted");
        assertThat(StoppedFolder.read(folder).position()).hasToString("n2=5.9");
        assertThat(cluster.reservationCount("n2")).isEqualTo(3);
        assertThat(folder).isDirectoryNotContaining("glob:**/*.new");
    }

    @Test
    void declinedConversionLeavesTheFolderAsItWas() {
        StoppedFolder before = StoppedFolder.read(folder);

        assertThatThrownBy(() -> new ConversionTool(folder).convert(POSITIONS, lines -> {
                    throw FatalCondition.usage("nothing was done");
                }))
                .hasMessage("nothing was done");
        assertThat(StoppedFolder.read(folder)).isEqualTo(before);
        assertThat(folder).isDirectoryNotContaining("glob:**/{*.new,db-*}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n1=4.6,n2=4.5+2,n3=4.4        | run this command on n1, which has applied the most
            n1=4.5+2,n2=4.5+2,n3=4.4      | run this command on n1
            n1=4.3,n2=4.5+2,n3=5.5+1      | run this command on n3
            n1=4.3,n2=4.5+2               | but the members are [n1, n2, n3]
            n1=4.3,n2=4.5+2,n3=4.4,n4=4.4 | but the members are [n1, n2, n3]
            n1=4.3,n2=4.5,n3=4.4          | lacks this node's position, n2=4.5+2
            n1=4.3,n1=4.3,n2=4.5+2        | names n1 twice
            n1=4.3,n2=4.5+2,n3            | not 'n3'
            """)
    void unsuitableListIsRefused(String positions, String message) {
        assertThatThrownBy(() -> convert(positions))
                .isInstanceOf(FatalCondition.class)
                .hasMessageContaining(message);
        assertThat(StoppedFolder.read(folder).level()).isEqualTo(Level.TWO);
    }

    @Test
    void learnerLosesATieAndStaysALearner() {
        var members = new Membership(List.of(
                new Member(new NodeId("n1"), "", Member.Role.LEARNER, 1),
                new Member(new NodeId("n2"), "", Member.Role.VOTER, 2)));
        var positions = ClusterPositions.parse("n1=4.5,n2=4.5", members, NodePosition.parse("n2=4.5"));

        assertThat(positions.membersAfterConversion(2).members())
                .extracting(Member::role)
                .containsExactly(Member.Role.LEARNER, Member.Role.VOTER);
    }

    @Test
    void recoveryRefusesAnOutdatedFolder() {
        assertThatThrownBy(() -> new RecoveryTool(folder))
                .isInstanceOfSatisfying(
                        FatalCondition.class, e -> assertThat(e.exitCode()).isEqualTo(ExitCode.DATA_TOO_OLD))
                .hasMessageContaining("the release that wrote it");
    }
}
