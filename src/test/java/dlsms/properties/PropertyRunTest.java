package dlsms.properties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Tests how {@code bin/properties} runs a single property. */
class PropertyRunTest {

    /** A property that fails for some seeds. */
    static class Unlucky {
        @Property(tries = 20)
        void noNumberIsAMultipleOf64(@ForAll int number) {
            assertThat(number == 0 || number % 64 != 0).isTrue();
        }
    }

    private final String property =
            PropertyRun.propertiesOf(Unlucky.class.getName()).getFirst();

    @Test
    void sameSeedReproducesAFailure() {
        long unlucky = 0;
        while (PropertyRun.run(property, "" + unlucky).size() == 1) {
            unlucky += 1;
        }

        List<String> first = PropertyRun.run(property, "" + unlucky);
        List<String> again = PropertyRun.run(property, "" + unlucky);

        assertThat(first.getLast()).contains("Sample", "seed = " + unlucky);
        assertThat(sample(again)).isEqualTo(sample(first));
        assertThat(again.getFirst()).isEqualTo(first.getFirst());
    }

    /** Extracts the failing sample from a report, without the timestamp, which differs between runs. */
    private static String sample(List<String> result) {
        return result.getLast().substring(result.getLast().indexOf("Sample\n"));
    }

    @Test
    void differentSeedsGenerateDifferentSamples() {
        assertThat(List.of(1, 2, 3, 4, 5, 6, 7, 8).stream()
                        .map(seed -> PropertyRun.run(property, "" + seed).getFirst())
                        .distinct())
                .hasSizeGreaterThan(1);
    }

    @Test
    void propertyIsNamedByClassAndMethod() {
        assertThat(PropertyCampaign.nameOf(property)).endsWith("Unlucky.noNumberIsAMultipleOf64");
    }

    @Test
    void unknownPropertyNameIsRefused() {
        assertThatThrownBy(() -> PropertyCampaign.find(List.of("SeatPropertys")))
                .hasMessage("there is no property SeatPropertys");
        assertThatThrownBy(() -> PropertyOptions.of(List.of("--minutes", "soon")))
                .hasMessage("--minutes must be a number, not soon");
        assertThatThrownBy(() -> PropertyOptions.of(List.of("--minutes", "1", "--seed", "7")))
                .hasMessageContaining("--seed can't be given with it");
    }
}
