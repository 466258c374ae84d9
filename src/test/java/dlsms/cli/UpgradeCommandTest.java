package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.wire.library.GetStatusResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeCommandTest {

    private static GetStatusResponse node(int level, int known) {
        return GetStatusResponse.newBuilder()
                .setLevel(level)
                .setLevelKnown(known)
                .build();
    }

    @Test
    void levelCountsAsRaisedOnceItEqualsTheNewestKnownLevel() {
        assertThat(UpgradeCommand.isAtHighestLevel(List.of(node(0, 0), node(0, 1))))
                .isFalse();
        assertThat(UpgradeCommand.isAtHighestLevel(List.of(node(1, 1), node(1, 2))))
                .isFalse();
        assertThat(UpgradeCommand.isAtHighestLevel(List.of(node(0, 1), node(1, 1))))
                .isTrue();
        assertThat(UpgradeCommand.isAtHighestLevel(List.of(node(0, 0)))).isFalse();
    }
}
