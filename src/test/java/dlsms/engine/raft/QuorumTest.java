package dlsms.engine.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a majority is more than half, also for an even number of members (§5.2, §5.3). */
class QuorumTest {

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3", "6, 4", "7, 4"})
    void majorityIsMoreThanHalf(int members, int majority) {
        assertThat(Quorum.isMajority(majority, members)).isTrue();
        assertThat(Quorum.isMajority(majority - 1, members)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"7, 7", "7 3, 3", "7 3 5, 5", "9 7 5 3, 5", "1 9 9 9, 9", "1 1 1 9 9, 1", "3 1 4 1 5, 3"})
    void agreedIndexIsTheHighestIndexReplicatedOnAMajority(String indexes, long agreed) {
        long[] values =
                Arrays.stream(indexes.split(" ")).mapToLong(Long::parseLong).toArray();

        assertThat(Quorum.majorityIndex(values)).isEqualTo(agreed);
    }
}
