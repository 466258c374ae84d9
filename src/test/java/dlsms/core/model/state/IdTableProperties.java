package dlsms.core.model.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class IdTableProperties {

    /** A positive number is stored, and a negative one is removed. */
    @Provide
    Arbitrary<List<Integer>> changes() {
        return Arbitraries.oneOf(
                        Arbitraries.integers().between(-200, 200),
                        Arbitraries.integers().between(Integer.MAX_VALUE - 100, Integer.MAX_VALUE))
                .list()
                .ofMaxSize(120);
    }

    @Property(tries = 200)
    void behavesLikeASortedMapAndItsSnapshotsNeverChange(
            @ForAll("changes") List<Integer> earlier, @ForAll("changes") List<Integer> later) {
        var table = new IdTable<String>();
        var expected = new TreeMap<Integer, String>();
        change(table, expected, earlier, "old");
        IdTable<String> snapshot = table.snapshot();
        var expectedSnapshot = new TreeMap<>(expected);
        change(table, expected, later, "new");

        assertSame(snapshot, expectedSnapshot, later);
        assertSame(table.snapshot(), expected, earlier);
    }

    private static void change(IdTable<String> table, TreeMap<Integer, String> map, List<Integer> changes, String tag) {
        for (int number : changes) {
            if (number > 0) {
                table.put(number, tag + number);
                map.put(number, tag + number);
            } else {
                table.remove(-number);
                map.remove(-number);
            }
        }
    }

    private static void assertSame(IdTable<String> table, TreeMap<Integer, String> map, List<Integer> numbers) {
        assertThat(table).hasSize(map.size()).containsExactlyElementsOf(map.values());
        for (int number : numbers) {
            assertThat(table.get(number)).isEqualTo(Optional.ofNullable(map.get(number)));
            assertThat(table.valuesAfter(number, 3))
                    .isEqualTo(map.tailMap(number, false).values().stream()
                            .limit(3)
                            .toList());
        }
    }
}
