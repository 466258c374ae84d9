package dlsms.integration.sheet.dates;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.integration.sheet.dates.DateCells.Order;
import dlsms.integration.sheet.dates.DateCells.Period;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DateCellsTest {

    private static final LocalDate CHRISTMAS_EVE = LocalDate.of(2026, 12, 24);

    private static Period period(String first, String last) {
        return new Period(LocalDate.parse(first), LocalDate.parse(last));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-12-24",
                "2026/12/24",
                "2026.12.24",
                "2026. 12. 24.",
                "20261224",
                "2026-12-24 00:00:00",
                "2026-12-24T00:00:00Z",
                "24.12.2026",
                "24. 12. 2026",
                "24.12.26",
                "12/24/2026",
                "24/12/2026",
                "24-12-2026",
                "24-Dec-26",
                "24 Dec 2026",
                "24th December 2026",
                "December 24, 2026",
                "Dec. 24th, 2026",
                "24. Dezember 2026",
                "24. Dez. 2026",
                "Thu, 24 Dec 2026",
                "Thursday, December 24, 2026",
                "Do, 24.12.2026",
                "Do. 24.12.2026",
                "24.12.2026 (Do)",
                "2026年12月24日",
                "2026年12月24日（星期四）",
                "2026年12月24日 周四",
                "２０２６／１２／２４",
                "46380"
            })
    void dateIsParsedInManyFormats(String cell) {
        assertThat(DateCells.parseDate(cell)).contains(CHRISTMAS_EVE);
        assertThat(DateCells.isAmbiguous(cell)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "31.2.2027",
                "soon",
                "2026-12-24 - 2027-01-01",
                "2026-12-24 or so",
                "2026-12-24 08:00",
                "24.12.2026, 31.12.2026",
                "Fri, 24 Dec 2026",
                "24. Dezember",
                "26-12-24",
                "Dezember 2026"
            })
    void invalidDatesAreRejected(String cell) {
        assertThat(DateCells.parseDate(cell)).isEmpty();
    }

    @Test
    void ambiguousDateIsRejected() {
        assertThat(DateCells.parseDate("3/4/2027")).isEmpty();
        assertThat(DateCells.isAmbiguous("3/4/2027")).isTrue();
        assertThat(DateCells.parseDate("4/4/2027")).contains(LocalDate.of(2027, 4, 4));
        assertThat(DateCells.errorMessage("3/4/2027")).contains("two different dates", "2026-12-24");
        assertThat(DateCells.errorMessage("Fri, 24 Dec 2026")).contains("is a Thursday");
    }

    @Test
    void unambiguousDateDeterminesTheColumnsDayMonthOrder() {
        Order british = DateCells.inferOrder(List.of("3/4/2027", "Mo", "1/12/2027 - 24/12/2027", "4/4/2027"));
        assertThat(DateCells.parseDate("3/4/2027", british)).contains(LocalDate.of(2027, 4, 3));
        Order american = DateCells.inferOrder(List.of("3/4/2027", "12/24/2027"));
        assertThat(DateCells.parseDate("3/4/2027", american)).contains(LocalDate.of(2027, 3, 4));
        assertThat(DateCells.inferOrder(List.of("12/24/2027", "24/12/2027"))).isEqualTo(Order.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-12-24 - 2027-01-01",
                "2026-12-24/2027-01-01",
                "2026-12-24 to 2027-01-01",
                "from 2026-12-24 until 2027-01-01",
                "2026/12/24~2027/1/1",
                "24.12.2026 – 01.01.2027",
                "24.12.2026-1.1.2027",
                "24.12.–1.1.2027",
                "24.12. bis 1.1.2027",
                "vom 24.12.2026 bis zum 1.1.2027",
                "24.12.2026 bis 1.1.",
                "24. Dezember 2026 bis 1. Januar 2027",
                "24. Dezember – 1. Januar 2027",
                "Do, 24.12.2026 – Fr, 1.1.2027",
                "24 Dec 2026 - 1 Jan 2027",
                "24 Dec – 1 Jan 2027",
                "Dec 24, 2026 through Jan 1, 2027",
                "December 24 – January 1, 2027",
                "Thu 24 Dec – Fri 1 Jan 2027",
                "12/24/2026 - 1/1/2027",
                "24/12/2026 - 1/1/2027",
                "2026年12月24日至2027年1月1日",
                "2026年12月24日—2027年1月1日",
                "自2026年12月24日至1月1日",
                "2026.12.24-2027.1.1",
                "2026.12.24-1.1",
                "46380 - 2027-01-01"
            })
    void periodIsParsedInManyFormats(String cell) {
        assertThat(DateCells.parsePeriod(cell, Order.UNKNOWN)).contains(period("2026-12-24", "2027-01-01"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "24.–26.12.2026",
                "24.-26. Dezember 2026",
                "24-26 December 2026",
                "24th to 26th December 2026",
                "December 24–26, 2026",
                "2026年12月24日至26日",
                "2026年12月24日-26日",
                "2026-12-24 - 12-26",
                "2026/12/24-12/26",
                "12/24 - 12/26/2026",
                "24-26.12.2026"
            })
    void periodMayOmitTheRepeatedMonthAndYear(String cell) {
        assertThat(DateCells.parsePeriod(cell, Order.UNKNOWN)).contains(period("2026-12-24", "2026-12-26"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-01-01 - 2026-12-24",
                "26.–24.12.2026",
                "24.12. – 1.1.",
                "3/4/2027 - 5/4/2027",
                "2026-12-24 - soon",
                "Fr, 24.12.2026 – Fr, 1.1.2027",
                "24.12.2026 und 31.12.2026"
            })
    void invalidPeriodsAreRejected(String cell) {
        assertThat(DateCells.parsePeriod(cell, Order.UNKNOWN)).isEmpty();
    }

    @Test
    void singleDateIsParsedAsAOneDayPeriod() {
        assertThat(DateCells.parsePeriod("24.12.2026", Order.UNKNOWN)).contains(period("2026-12-24", "2026-12-24"));
    }
}
