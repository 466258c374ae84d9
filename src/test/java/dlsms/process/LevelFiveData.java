package dlsms.process;

import static dlsms.process.OperatorCalls.hourIn;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Makes the sample library use what level 5 adds: default channels, a turnover, a limit on the hours held, an own seat
 * feature, public free times, and a reservation every two weeks. The example clients see them in their first seat.
 */
public final class LevelFiveData {

    private LevelFiveData() {}

    public static void addTo(OperatorCalls operator) {
        operator.call(
                "POST /v1/messageDefaults:set",
                "{'choices':[{'topic':'RESERVATIONS','mail':true}],'early_reminder_hours':24}");
        operator.call("POST /v1/bookingRules:set", "{'turnover_minutes':15,'open_minutes_max':1200}");
        operator.call("POST /v1/seatFeatures/own_dock", "{'name':'Docking station','names':{'de':'Dockingstation'}}");
        operator.call("PATCH /v1/seats/1", "{'power':true,'own_features':{'own_dock':true}}");
        operator.call("POST /v1/branches/Main%20Library/seats", "{'area':'Rooms','features':['group_room']}");
        operator.call("PATCH /v1/branches/Main%20Library", "{'public_room_times':true}");
        operator.call(
                "POST /v1/reservations:batchCreate",
                "{'user':'student:S2021002','reservations':[{'seat_id':1,%s}],'weeks':2,'interval_weeks':2}"
                        .formatted(hourIn(3)));

        assertThat(operator.call("GET /v1/seats/1", "")).contains("'own_dock'");
        assertThat(operator.call("GET /v1/branches/Main%20Library/seats?features=own_dock", ""))
                .contains("'turnover_after':true");
        assertThat(operator.call("GET /v1/roomTimes", "")).contains("'Main Library'");
    }
}
