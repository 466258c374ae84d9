package dlsms.feature.settings;

import dlsms.core.seat.command.SeatCommand;
import dlsms.service.Result;

/** Exposes the validation of booking rules to tests in other packages. */
public final class CheckedRules {

    private CheckedRules() {}

    public static Result<SeatCommand.SetBookingRules> of(SeatCommand.SetBookingRules typed) {
        return BookingSettings.checked(typed);
    }
}
