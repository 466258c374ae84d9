package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.SeatText;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.NamedField;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.Library;
import dlsms.feature.imports.seats.SeatTable;
import dlsms.feature.imports.table.RecordTable;
import dlsms.wire.command.ChangeSeat;
import dlsms.wire.command.SeatDetails;
import dlsms.wire.v1.CreateSeatRequest;
import dlsms.wire.v1.Seat;
import dlsms.wire.v1.UpdateSeatRequest;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reports each place that lacks a newly added seat field. The projection tests check the field's SQL column. */
class SeatFieldsTest {

    static Stream<String> values() {
        return Stream.<NamedField>concat(Stream.of(SeatText.values()), Stream.of(SeatQuantity.values()))
                .map(NamedField::fieldName);
    }

    static Stream<SeatFeature> features() {
        return SeatFeature.BUILT_IN.stream();
    }

    static Stream<String> all() {
        return Stream.concat(values(), features().map(SeatFeature::fieldName));
    }

    @ParameterizedTest
    @MethodSource("values")
    void protobufMessagesHaveEverySeatField(String field) {
        Stream.of(
                        SeatDetails.getDescriptor(),
                        ChangeSeat.getDescriptor(),
                        Seat.getDescriptor(),
                        CreateSeatRequest.getDescriptor(),
                        UpdateSeatRequest.getDescriptor())
                .forEach(message -> assertThat(message.findFieldByName(field))
                        .as("%s.%s", message.getName(), field)
                        .isNotNull());
    }

    @ParameterizedTest
    @MethodSource("features")
    void apiCanChangeEveryFeature(SeatFeature feature) {
        assertThat(UpdateSeatRequest.getDescriptor().findFieldByName(feature.fieldName()))
                .as("UpdateSeatRequest.%s", feature.fieldName())
                .isNotNull();
    }

    @ParameterizedTest
    @MethodSource("all")
    void seatSpreadsheetHasEverySeatField(String field) {
        LibraryState state = Library.open().state;
        assertThat(new SeatTable().toCells(state.seat(new SeatId(1)).orElseThrow(), state.calendars()))
                .as("the columns of SeatTable")
                .extracting(RecordTable.Cell::column)
                .contains(field);
    }

    @ParameterizedTest
    @MethodSource("values")
    void commandLineAndStaffPageCanEditEverySeatField(String field) {
        assertThat(Path.of("src/main/java/dlsms/cli/SeatChanges.java"))
                .content()
                .contains("\"--" + field.replace('_', '-') + "\"");
        assertThat(Path.of("src/main/resources/dlsms/pages/staff/seats/seat-forms.js"))
                .content()
                .contains(field);
    }
}
