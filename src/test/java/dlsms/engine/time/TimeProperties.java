package dlsms.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;

class TimeProperties {

    private static final long SECOND = 1_000_000;
    private static final long DAY = 86_400 * SECOND;
    private static final long APART_MAX = 60 * SECOND;

    /**
     * If fewer than half of the clocks are wrong, any agreed time follows the correct ones, even with unreachable
     * nodes.
     */
    @Property
    void minorityOfWrongClocksDoesNotAffectTheAgreedTime(
            @ForAll @IntRange(min = 1, max = 9) int voters,
            @ForAll @Size(9) List<@LongRange(min = -400 * DAY, max = 400 * DAY) Long> wrong,
            @ForAll long seed) {
        var dice = new Random(seed);
        int wrongCount = dice.nextInt((voters + 1) / 2);
        var clocks = new ArrayList<ClockReading>();
        for (int i = 0; i < voters; i++) {
            long ahead = i < wrongCount ? wrong.get(i) : dice.nextLong(SECOND);
            clocks.add(new ClockReading(0, ahead, dice.nextLong(10_000)));
        }
        Collections.shuffle(clocks, dice);
        List<ClockReading> heard = clocks.subList(0, 1 + dice.nextInt(voters));
        var asked = new ClockAgreement.Clocks(Optional.of(heard.getFirst()), heard.subList(1, heard.size()), voters);

        Optional<ClockAgreement> agreed = ClockAgreement.of(asked, APART_MAX);

        // A wrong clock that is close enough to agree with the correct ones may shift the time by up to APART_MAX.
        agreed.ifPresent(found -> assertThat(found.offsetMicros()).isBetween(-APART_MAX, SECOND + APART_MAX));
        if (heard.size() == voters) {
            assertThat(agreed)
                    .hasValueSatisfying(
                            found -> assertThat(found.offsetMicros()).isBetween(0L, SECOND));
        }
    }

    /** Every node sees the same clocks, with a different one as its own. */
    @Property
    void allNodesComputeTheSameAgreedTime(
            @ForAll @Size(min = 1, max = 9) List<@LongRange(min = -100, max = 100) Long> seconds) {
        List<ClockReading> all = seconds.stream()
                .map(each -> new ClockReading(0, each * SECOND, 0))
                .toList();
        var answers = new ArrayList<Optional<ClockAgreement>>();
        for (int self = 0; self < all.size(); self++) {
            var others = new ArrayList<>(all);
            ClockReading own = others.remove(self);
            answers.add(ClockAgreement.of(new ClockAgreement.Clocks(Optional.of(own), others, all.size()), APART_MAX));
        }
        assertThat(answers.stream().map(each -> each.map(ClockAgreement::offsetMicros)))
                .containsOnly(answers.getFirst().map(ClockAgreement::offsetMicros));
    }

    /** As long as each correction is too small to cause a jump, the time keeps advancing. */
    @Property
    void timeNeverGoesBackDuringSmallCorrections(
            @ForAll @Size(min = 2, max = 50)
                    List<@LongRange(min = -59 * SECOND / 2, max = 59 * SECOND / 2) Long> agreed,
            @ForAll @LongRange(min = 0, max = 5 * SECOND) long between) {
        ClockSlew slew = ClockSlew.at(agreed.getFirst(), 0);
        long now = 0;
        long last = slew.offsetMicros(0);
        for (long next : agreed) {
            for (int part = 0; part < 4; part++) {
                now += between / 4;
                long time = now + slew.offsetMicros(now);
                assertThat(time).isGreaterThanOrEqualTo(last);
                assertThat(time - last).isLessThanOrEqualTo(between / 4 + between / 80 + 2);
                last = time;
            }
            slew = slew.toward(next, now, APART_MAX);
        }
    }

    @Property
    void slewedTimeConvergesToTheAgreedTime(@ForAll @LongRange(min = -400 * DAY, max = 400 * DAY) long agreed) {
        ClockSlew slew = ClockSlew.at(0, 0).toward(agreed, SECOND, APART_MAX);
        assertThat(slew.offsetMicros(SECOND + 20 * APART_MAX)).isEqualTo(agreed);
    }
}
