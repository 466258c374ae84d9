package dlsms.core.rules.eligibility;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SlotCacheTest {

    private static final String SLOTS = "08:00-12:00";
    private static final Instant NOON = Instant.parse("2026-03-03T12:00:00Z");

    /** Hashes that are equal modulo this number collide in a cache of this size, and in a smaller power of two. */
    private static final int COLLISION_MODULUS = 1_024;

    private static final ZoneOffsets ONE_HOUR_AHEAD =
            new ZoneOffsets("Etc/GMT-1", "", List.of(new ZoneOffsets.Change(Instant.EPOCH, 3_600)), Instant.MAX);

    @Test
    void calendarsWithCollidingHashesKeepTheirOwnSlots() {
        var one = new Calendar(ZoneOffsets.UTC, List.of());
        Calendar other = Stream.generate(() -> new Calendar(ONE_HOUR_AHEAD, List.of()))
                .filter(each -> (each.hashCode() - one.hashCode()) % COLLISION_MODULUS == 0)
                .findFirst()
                .orElseThrow();

        List<Slot> ofOne = SlotRules.fixedSlots(SLOTS, one, NOON);
        List<Slot> ofOther = SlotRules.fixedSlots(SLOTS, other, NOON);

        assertThat(ofOne).contains(new Slot(Instant.parse("2026-03-03T08:00:00Z"), NOON));
        assertThat(ofOther).contains(new Slot(Instant.parse("2026-03-03T07:00:00Z"), NOON.minusSeconds(3_600)));
        assertThat(SlotRules.fixedSlots(SLOTS, one, NOON)).isSameAs(ofOne);
        assertThat(SlotRules.fixedSlots(SLOTS, other, NOON)).isSameAs(ofOther);
    }
}
