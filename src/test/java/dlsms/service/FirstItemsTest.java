package dlsms.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class FirstItemsTest {

    @Property(tries = 100)
    void keepsWhatSortingAllItemsWouldPutFirst(@ForAll long seed) {
        var random = new SplittableRandom(seed);
        int max = random.nextInt(1, 10);
        List<Integer> all = random.ints(random.nextInt(60), 0, 40).boxed().toList();
        var first = new FirstItems<Integer>(Comparator.naturalOrder(), max);

        all.forEach(first::add);

        assertThat(first.toList()).isEqualTo(all.stream().sorted().limit(max).toList());
    }
}
