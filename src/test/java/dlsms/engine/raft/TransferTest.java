package dlsms.engine.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests leadership transfer (T§3.10). {@code handover.txt} has a complete scenario. */
class TransferTest {

    private final TranscriptCluster wired = TranscriptCluster.of("a", "b", "c");

    @Test
    void upToDateTargetCampaignsImmediately() {
        wired.run("elect a");

        assertThat(wired.run("a transfer b")).containsExactly("a -> b TimeoutNow term=1");
        wired.run("settle");
        assertThat(wired.machine("b").role()).isEqualTo("LEADER in 2");
    }

    @Test
    void laggingTargetCatchesUpBeforeTheTransfer() {
        wired.run("elect a", "a propose x");

        assertThat(wired.run("a transfer b")).isEmpty();
        assertThat(wired.run("deliver a b", "deliver b a")).contains("a -> b TimeoutNow term=1");
    }

    @Test
    void proposalsAreRefusedAndReadsContinueDuringATransfer() {
        wired.run("elect a", "cut a b", "a transfer b");

        assertThat(wired.run("a propose x")).containsExactly("a proposal 1 busy");
        wired.run("a read 1");
        assertThat(wired.run("deliver a c", "deliver c a")).contains("a read 1 at 1");
    }

    @Test
    void transferIsAbortedAfterAnElectionTimeout() {
        wired.run("elect a", "cut a b", "a transfer b", "settle 10");

        assertThat(wired.run("a propose x")).contains("a proposal 1 appended at 1.2");
    }

    @Test
    void lostTimeoutNowIsResent() {
        wired.run("elect a", "a transfer b", "drop");

        assertThat(wired.run("a tick 2")).contains("a -> b TimeoutNow term=1");
    }

    @Test
    void repeatingATransferDoesNotExtendItsTimeout() {
        wired.run("elect a", "cut a b", "a transfer b", "settle 5", "a transfer b", "settle 5");

        assertThat(wired.run("a propose x")).contains("a proposal 1 appended at 1.2");
    }

    @Test
    void newTransferReplacesThePendingOne() {
        wired.run("elect a", "cut a b", "a transfer b");

        assertThat(wired.run("a transfer c")).contains("a -> c TimeoutNow term=1");
    }

    @Test
    void transferToSelfOrANonMemberIsIgnored() {
        wired.run("elect a", "a transfer a", "a transfer zz");

        assertThat(wired.run("a propose x")).contains("a proposal 1 appended at 1.2");
    }

    @Test
    void followerIgnoresATransferRequest() {
        wired.run("elect a");

        assertThat(wired.run("b transfer c")).isEmpty();
    }

    @Test
    void timeoutNowFromAnEarlierTermIsIgnored() {
        wired.run("node b of a,b,c term=4 log=1");

        assertThat(wired.run("b receive a TimeoutNow term=3")).isEmpty();
    }
}
