package dlsms.integration.sheet.dates;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpeningHoursCellsTest {

    @Test
    void namedTimeZoneIsGivenAsTheCause() {
        assertThat(read("8am - 9pm EST", "")).contains("names the time zone EST");
    }

    private static String read(String opens, String closes) {
        return switch (OpeningHoursCells.parse(opens, closes)) {
            case OpeningHoursCells.Parsed(var spans, boolean isSaid) -> isSaid ? spans.toString() : "empty";
            case OpeningHoursCells.Invalid(boolean isEnd, String why) -> why;
        };
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "8:00 | 22:00 | 08:00-22:00",
                "8:00 AM | 10:00 PM | 08:00-22:00",
                "8 | 22 | 08:00-22:00",
                "8 Uhr | 22.30 Uhr | 08:00-22:30",
                "0.333333333333333 | 0.916666666666667 | 08:00-22:00",
                "0800 | 2200 | 08:00-22:00",
                "8:00 | midnight | 08:00-24:00",
                "20:00 | 2:00 | 20:00-02:00",
                "08:00 | 02:00 | 08:00-02:00",
                "上午8:00 | 下午10:00 | 08:00-22:00",
                "8点 | 22点30分 | 08:00-22:30",
                "9:00 | 5:00 pm | 09:00-17:00",
                "8:00-22:00 | '' | 08:00-22:00",
                "8–12 Uhr | '' | 08:00-12:00",
                "8 am to 10 pm | '' | 08:00-22:00",
                "08:00-12:00, 14:00-18:00 | '' | '08:00-12:00, 14:00-18:00'",
                "8-12 und 14-18 Uhr | '' | '08:00-12:00, 14:00-18:00'",
                "08:00 - 12:00 14:00 - 18:00 | '' | '08:00-12:00, 14:00-18:00'",
                "8:00至22:00 | '' | 08:00-22:00",
                "1-5pm | '' | 13:00-17:00",
                "1–5 pm | '' | 13:00-17:00",
                "1:30 to 5 p.m. | '' | 13:30-17:00",
                "4-9PM | '' | 16:00-21:00",
                "12-5pm | '' | 12:00-17:00",
                "11-2pm | '' | 11:00-14:00",
                "9-5pm | '' | 09:00-17:00",
                "01:00-5pm | '' | 01:00-17:00",
                "9am-noon, 7-9pm | '' | '09:00-12:00, 19:00-21:00'",
                "Noon | 5pm | 12:00-17:00",
                "24 hrs | '' | 00:00-24:00",
                "Open 24 Hrs. | '' | 00:00-24:00",
                "24hr | '' | 00:00-24:00",
                "24 Std. | '' | 00:00-24:00",
                "24h | 24h | 00:00-24:00",
                "24 hours | '' | 00:00-24:00",
                "24小时 | '' | 00:00-24:00"
            })
    void openingTimesAreParsedFromOneCellOrTwo(String opens, String closes, String open) {
        assertThat(read(opens, closes)).isEqualTo("[" + open + "]");
    }

    @ParameterizedTest
    @CsvSource({"closed,", "geschlossen,", "闭馆,", "-,-", "Closed.,", "ｃｌｏｓｅｄ,", "closed, closed", "Ruhetag,"})
    void wordsForClosedAreRecognizedInSeveralLanguages(String opens, String closes) {
        assertThat(read(opens, closes == null ? "" : closes)).isEqualTo("[]");
        assertThat(read("", "")).isEqualTo("empty");
    }

    @Test
    void ambiguousOrIncompleteTimesAreReported() {
        for (String[] cells : new String[][] {
            {"9:00", "5:00"},
            {"9-5", ""},
            {"8-10pm", ""},
            {"6-11pm", ""},
            {"6:30-9pm", ""},
            {"12am-2am, 7-11pm", ""},
            {"8:00", "10:00 PM"},
            {"9 am", "5"},
            {"8-12, 1-5", ""},
            {"1:00", "5:00"}
        }) {
            assertThat(read(cells[0], cells[1])).as(cells[0]).contains("morning or afternoon");
        }
        assertThat(read("00:00", "00:00")).contains("can be closed or open all day");
        assertThat(read("8:00", "")).contains("has no end");
        assertThat(read("", "22:00")).contains("the time is missing");
        assertThat(read("early", "")).contains("'early' is neither a time");
        assertThat(read("24:00", "08:00")).contains("write 00:00");
        assertThat(read("8:00-22:00", "23:00")).contains("'8:00-22:00' is not a time of day");
    }
}
