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
        assertThat(UpgradeCommand.isAtHighestLevel(List.of(node(6, 6), node(6, 7))))
                .isFalse();
        assertThat(UpgradeCommand.isAtHighestLevel(List.of(node(6, 7), node(7, 7))))
                .isTrue();
        assertThat(UpgradeCommand.isAtHighestLevel(List.of(node(6, 6)))).isTrue();
    }
}
