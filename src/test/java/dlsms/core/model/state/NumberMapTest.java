package dlsms.core.model.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;

/** Compares {@link NumberMap} with the JDK's {@code TreeMap}. */
class NumberMapTest {

    private final NumberMap<String> map = new NumberMap<>();
    private final TreeMap<Long, String> expected = new TreeMap<>();

    /** Returns the lowest two bits of a test key as the id, so that four keys share each number in the map. */
    private static int id(long number) {
        return (int) (number & 3);
    }

    private void assertSameAt(long number) {
        assertThat(map.values(number >> 2, number >> 2, 3))
                .isEqualTo(expected.subMap(number & ~3, true, number | 3, true).values().stream()
                        .limit(3)
                        .toList());
        assertThat(map.first()).isEqualTo(expected.values().stream().findFirst());
        assertThat(map.get(number >> 2, id(number))).isEqualTo(Optional.ofNullable(expected.get(number)));
    }

    private void assertSame() {
        assertThat(map.size()).isEqualTo(expected.size());
        assertThat(map.isEmpty()).isEqualTo(expected.isEmpty());
        assertThat(map.values()).containsExactlyElementsOf(expected.values());
    }

    private void put(long number) {
        if (expected.putIfAbsent(number, "v" + number) == null) {
            map.add(number >> 2, id(number), "v" + number);
        }
    }

    private void remove(long number) {
        expected.remove(number);
        map.remove(number >> 2, id(number));
    }

    /** The map first grows and then shrinks until it is empty. Keys are dense in some runs and sparse in others. */
    @Property(tries = 60)
    void mapBehavesLikeATreeMap(
            @ForAll long seed, @ForAll @LongRange(min = 50, max = 5_000) long range, @ForAll boolean ascending) {
        var dice = new SplittableRandom(seed);
        for (int step = 0; step < 4_000; step++) {
            boolean growing = step < 2_000;
            long number = growing && ascending ? step : dice.nextLong(range) - range / 2;
            boolean seldom = dice.nextInt(4) == 0;
            if (seldom == growing) {
                remove(number);
            } else {
                put(number);
            }
            if (step % 16 == 0) {
                assertSameAt(dice.nextLong(range) - range / 2);
                assertSameAt(number);
            }
        }
        assertSame();
        for (Long number : List.copyOf(expected.keySet())) {
            remove(number);
            assertSameAt(number);
        }
        assertSame();
    }

    @Test
    void minimumAndMaximumKeysAreSupported() {
        for (long number : new long[] {0, Long.MAX_VALUE, Long.MIN_VALUE, -1, 1}) {
            assertSameAt(number);
            put(number);
            assertSame();
        }
        for (long number : new long[] {Long.MIN_VALUE, Long.MIN_VALUE + 1, Long.MAX_VALUE - 1, Long.MAX_VALUE}) {
            assertSameAt(number);
        }
    }

    @Test
    void duplicateKeyIsRejected() {
        map.add(5, 1, "a");
        assertThatThrownBy(() -> map.add(5, 1, "b")).isInstanceOf(IllegalStateException.class);
        assertThat(map.get(5, 1)).contains("a");
        assertThat(map.size()).isEqualTo(1);
    }
}
