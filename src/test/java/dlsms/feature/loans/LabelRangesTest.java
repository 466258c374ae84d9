package dlsms.feature.loans;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.service.UseCaseCalls;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the parsing of locker labels that staff type or paste from a spreadsheet. */
class LabelRangesTest {

    private static List<String> read(String typed) {
        return LabelRanges.parse(typed);
    }

    private static String problem(String typed) {
        return UseCaseCalls.failure(() -> LabelRanges.parse(typed)).toString();
    }

    @Test
    void rangeExpandsToAllOfItsLabels() {
        Stream.of("L08-L10", "L08 – L10", "L08..10", "Ｌ０８～Ｌ１０", " L08\r\nL09;L10,\r\n", "\uFEFFL08\tL09\u00A0，L10")
                .forEach(typed -> assertThat(read(typed)).as(typed).containsExactly("L08", "L09", "L10"));
        assertThat(read("9-11, Window")).containsExactly("9", "10", "11", "Window");
        assertThat(read("2.01a-2.02a")).containsExactly("2.01a", "2.02a");
        assertThat(read("A-1-A-2, B-7")).containsExactly("A-1", "A-2", "B-7");
    }

    @Test
    void invalidRangeIsRefusedWithAnExplanation() {
        assertThat(problem("20-1")).contains("runs backwards");
        assertThat(problem("1-999999")).contains("allocationPlacesMax");
        assertThat(problem("x".repeat(81))).contains("longer than 80");
        assertThat(read("Graduate Research Carrel 101 - Graduate Research Carrel 103")
                        .toString())
                .contains("Carrel 102");
        assertThat(problem("A1-B20")).contains("no range");
    }
}
