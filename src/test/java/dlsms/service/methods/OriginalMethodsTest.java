package dlsms.service.methods;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks which methods {@code --allow-unauthenticated} covers. */
class OriginalMethodsTest {

    @Test
    void onlyTheOriginalSystemsMethodsCanBeCalledWithoutAToken() {
        var rules = MethodRules.withExtraRules(Map.of());

        assertThat(PublicApi.allFiles()
                        .flatMap(file -> file.getServices().stream())
                        .flatMap(service -> service.getMethods().stream())
                        .map(method -> method.getService().getFullName() + "/" + method.getName())
                        .filter(name -> rules.of(name).isOriginal()))
                .containsExactlyInAnyOrder(
                        "library.SeatService/GetSeats",
                        "library.SeatService/GetSeat",
                        "library.SeatService/CheckAvailability",
                        "library.SeatService/GetBranches",
                        "library.ReservationService/CreateReservation",
                        "library.ReservationService/GetReservation",
                        "library.ReservationService/CheckIn",
                        "library.ReservationService/CancelReservation",
                        "library.ReservationService/GetUserReservations",
                        "library.NotifyService/AddToWaitlist",
                        "library.NotifyService/GetUserWaitlist",
                        "library.NotifyService/RemoveFromWaitlist",
                        "library.NotifyService/NotifyUsers",
                        "library.OperationService/SubmitOperation",
                        "raft.RaftService/SubmitOperation");
    }
}
