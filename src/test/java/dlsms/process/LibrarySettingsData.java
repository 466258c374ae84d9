package dlsms.process;

import static dlsms.process.OperatorCalls.hourIn;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

/**
 * Gives the sample library settings beyond the usual: default channels, a turnover, a limit on the hours held, an own
 * seat feature, public free times, and a reservation every two weeks. The example clients see them in their first seat.
 */
public final class LibrarySettingsData {

    /** The calls, each with its body. */
    private static final List<Map.Entry<String, String>> SETTINGS = List.of(
            Map.entry(
                    "POST /v1/messageDefaults:set",
                    "{'choices':[{'topic':'RESERVATIONS','mail':true}],'early_reminder_hours':24}"),
            Map.entry("POST /v1/bookingRules:set", "{'branch':'Main Library','turnover_minutes':15}"),
            Map.entry("POST /v1/bookingRules:set", "{'open_minutes_max':1200}"),
            Map.entry("POST /v1/seatFeatures/own_dock", "{'name':'Docking station','names':{'de':'Dockingstation'}}"),
            Map.entry("PATCH /v1/seats/1", "{'power':true,'own_features':{'own_dock':true}}"),
            Map.entry("PATCH /v1/branches/Main%20Library", "{'public_room_times':true}"));

    private LibrarySettingsData() {}

    public static void addTo(OperatorCalls operator) {
        operator.call("POST /v1/branches/Main%20Library/seats", "{'area':'Rooms','features':['group_room']}");
        SETTINGS.forEach(setting -> operator.call(setting.getKey(), setting.getValue()));
        operator.call(
                "POST /v1/reservations:batchCreate",
                "{'user':'student:S2021002','reservations':[{'seat_id':1,%s}],'weeks':2,'interval_weeks':2}"
                        .formatted(hourIn(3)));
        assertKept(operator);
    }

    static void assertKept(OperatorCalls operator) {
        assertThat(operator.call("GET /v1/messageDefaults", ""))
                .contains("'topic':'RESERVATIONS','mail':true", "'early_reminder_hours':24");
        assertThat(operator.call("GET /v1/bookingRules", ""))
                .contains("'turnover_minutes':15", "'open_minutes_max':1200");
        assertThat(operator.call("GET /v1/seatFeatures", "")).contains("'Dockingstation'");
        assertThat(operator.call("GET /v1/seats/1", "")).contains("'own_dock'");
        assertThat(operator.call("GET /v1/branches/Main%20Library/seats?features=own_dock", ""))
                .contains("'turnover_after':true");
        assertThat(operator.call("GET /v1/roomTimes", "")).contains("'Main Library'");
    }
}
